/**
 * Accepts only envelopes, and only those without a `format` field.
 *
 * Why this is correct: a backend chooses its `formats` (CORE-012), and the `format` of an envelope
 * is optional.
 */

import { defineSubject } from "@engenho/conformance";
import { createInMemoryBackend } from "@engenho/sdk";

export default defineSubject({
  name: "native only",
  open: () => createInMemoryBackend({ capabilities: { formats: ["native"] } }),
});
