/**
 * Accepts only JSON, not even `native`, and bodies of at most 1,024 bytes.
 *
 * Why this is correct: a backend chooses its `formats` and `maxBodyBytes`, and 1,024 is the
 * smallest limit that the suite can test.
 */

import { defineSubject } from "@engenho/conformance";
import { createInMemoryBackend } from "@engenho/sdk";

export default defineSubject({
  name: "JSON of a kibibyte",
  open: () => createInMemoryBackend({ capabilities: { formats: ["json"], maxBodyBytes: 1_024 } }),
});
