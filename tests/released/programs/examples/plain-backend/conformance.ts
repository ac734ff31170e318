/** Describes the plain backend to the conformance suite: `conformance ./conformance.ts`. */

import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { defineSubject, samplesFrom, type Subject } from "@engenho/conformance";
import { copyDirectory } from "@engenho/sdk/files";
import { openPlainBackend } from "./plain-backend.ts";

const subject: Subject = defineSubject({
  name: "plain",
  open: ({ directory }) => openPlainBackend(join(directory, "store.db")),
  reopen: ({ directory }) => openPlainBackend(join(directory, "store.db")),
  crash: async ({ directory }, survivor) => {
    copyDirectory(directory, survivor.directory);
    return openPlainBackend(join(survivor.directory, "store.db"));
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
  samples: samplesFrom(new URL("../manifests", import.meta.url)),
});

export default subject;
