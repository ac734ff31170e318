/** A subject with one bug: `delete` ignores `ifRevision`. */

import { defineSubject, type Subject } from "@engenho/conformance";
import { createInMemoryBackend, wrapBackend } from "@engenho/sdk";

const subject: Subject = defineSubject({
  name: "known-bug",
  async open() {
    const store = await createInMemoryBackend();
    return wrapBackend(store, {
      delete(ref, options) {
        if (typeof options?.ifRevision !== "string" || options.ifRevision === "absent")
          return store.delete(ref, options);
        const { ifRevision: _, ...rest } = options;
        return store.delete(ref, rest);
      },
    });
  },
});

export default subject;
