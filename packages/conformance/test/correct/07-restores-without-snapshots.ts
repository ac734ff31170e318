/**
 * Restores snapshots but does not take them, and supports only the `delete` precondition.
 *
 * Why this is correct: each optional verb and each precondition can be omitted separately.
 */

import { defineSubject } from "@engenho/conformance";
import { createInMemoryBackend } from "@engenho/sdk";

export default defineSubject({
  name: "restores without snapshots",
  open: () =>
    createInMemoryBackend({
      capabilities: {
        verbs: ["apply", "get", "list", "delete", "watch", "restore"],
        snapshot: "none",
        preconditions: ["delete"],
      },
    }),
});
