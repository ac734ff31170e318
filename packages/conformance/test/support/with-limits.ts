/** A driver whose table has constraints. Its client throws all their errors from one line. */

import { DatabaseSync } from "node:sqlite";
import { createBackend, decodeEnvelope, type ResourceRef, type StoredEntry } from "@engenho/sdk";
import type { Subject } from "../../src/index.ts";

export function withLimits(constraints: readonly string[]): Subject {
  return {
    name: "limits",
    open() {
      const database = new DatabaseSync(":memory:");
      const checks = constraints.map((each) => `, CHECK (${each})`).join("");
      database.exec(
        `CREATE TABLE resources (key TEXT PRIMARY KEY, envelope BLOB, revision TEXT${checks})`,
      );
      const load = database.prepare("SELECT envelope, revision FROM resources");
      const put = database.prepare("REPLACE INTO resources VALUES (?, ?, ?)");
      const remove = database.prepare("DELETE FROM resources WHERE key = ?");
      return createBackend(
        {
          load: async () => ({ entries: load.all().map(entryOf) }),
          put: async ({ ref, envelope, revision }) => void put.run(keyOf(ref), envelope, revision),
          remove: async (ref) => void remove.run(keyOf(ref)),
          close: async () => database.close(),
        },
        { name: "limits", capabilities: { maxBodyBytes: 1_100_000 } },
      );
    },
  };
}

function entryOf(row: object): StoredEntry {
  const { envelope, revision } = row as StoredEntry;
  return { ref: decodeEnvelope(envelope).ref, envelope, revision };
}

function keyOf({ kind, namespace, name }: ResourceRef): string {
  return JSON.stringify([kind, namespace, name]);
}
