/**
 * Its kinds contain dots without belonging to an API group, or contain spaces and non-ASCII
 * letters. Each has its own formats and size limit.
 *
 * Why this is correct: a reference field may be any well-formed Unicode string, and `kinds` may
 * narrow the formats and the size for each kind.
 */

import { defineSubject } from "@engenho/conformance";
import { createInMemoryBackend } from "@engenho/sdk";

export default defineSubject({
  name: "kinds with dots",
  open: () =>
    createInMemoryBackend({
      capabilities: {
        kinds: [
          { kind: "Räume und Möbel", scope: "cluster", formats: ["json", "native"] },
          { kind: "Light.v2", formats: ["yaml"], maxBodyBytes: 2_048 },
          { kind: "Volume.storage.k8s.io", scope: "namespaced", maxBodyBytes: 4_096 },
          { kind: "Widget.shop.example", formats: ["json", "yaml"] },
        ],
      },
    }),
});
