/** A started Face has a name of its own, and keeps the backend's in errors and diagnostics. */

import { defineSubject, requirements } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import { createInMemoryBackend } from "@engenho/sdk";
import { Face, faces } from "../src/index.ts";

const aboutNames = new Set(["CORE-005", "CORE-008", "CORE-060", "CORE-091"]);

const subject = defineSubject({
  name: "a started face",
  open: async () => new Face(faces.kubernetes("shop"), await createInMemoryBackend()).start(),
});

conformance(subject, {
  strict: true,
  quick: true,
  requirements: requirements.filter(
    ({ id }) => process.env["SOAK"] === "true" || aboutNames.has(id),
  ),
});
