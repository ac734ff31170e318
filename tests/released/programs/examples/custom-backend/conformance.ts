/** Describes the SQLite backend to the conformance suite: `conformance ./conformance.ts`. */

import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { defineSubject, type Subject } from "@engenho/conformance";
import { copyDirectory } from "@engenho/sdk/files";
import { openSqliteBackend } from "./sqlite-backend.ts";

const subject: Subject = defineSubject({
  name: "sqlite",
  open: ({ directory }) => openSqliteBackend(join(directory, "store.db")),
  reopen: ({ directory }) => openSqliteBackend(join(directory, "store.db")),
  crash: async ({ directory }, survivor) => {
    copyDirectory(directory, survivor.directory);
    return openSqliteBackend(join(survivor.directory, "store.db"));
  },
  damage: {
    truncate: async ({ directory }, { name }) => {
      const db = new DatabaseSync(join(directory, "store.db"));
      db.prepare("UPDATE resources SET envelope = substr(envelope, 1, 20) WHERE name = ?").run(
        name,
      );
      db.close();
    },
  },
  module: import.meta.url,
});

export default subject;
