/** A subject for the schema server, which needs the `manifest` hook. */

import { basename } from "node:path";
import { defineSubject, type StoreContext, type Subject } from "../../../src/index.ts";
import { openSchemaStore, pathOf } from "./driver.ts";
import { requiredFields } from "./schema.ts";
import type { SchemaServer } from "./server.ts";

/** A subject whose stores live on this server. */
export function schemaSubject(server: SchemaServer): Subject {
  const storeOf = ({ directory }: StoreContext): string => basename(directory);
  const open: Subject["open"] = (context) => openSchemaStore(server.url(storeOf(context)));
  const text = new TextDecoder();
  return defineSubject({
    name: "schema-store",
    open,
    reopen: open,
    crash: (context, survivor) => {
      server.copy(storeOf(context), storeOf(survivor));
      return open(survivor);
    },
    damage: {
      truncate: async (context, ref) => server.loseEnvelope(storeOf(context), pathOf(ref)),
    },
    manifest: {
      write: ({ kind, name, namespace, value, extra }) =>
        JSON.stringify({
          apiVersion: "v1",
          kind,
          metadata: { name, namespace },
          spec: { [requiredFields[kind] ?? ""]: value, note: extra },
        }),
      read: (_, body) => /(?:owner|title|label)"?: *"?(\w+)/.exec(text.decode(body))?.[1],
    },
  });
}
