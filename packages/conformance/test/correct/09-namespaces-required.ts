/**
 * Every resource has a namespace. A missing one defaults to `_cluster` or is rejected. Names have
 * at most 32 characters.
 *
 * Why this is correct: CORE-022, CORE-023 and CORE-031 allow this, and `names` only has to accept
 * 32 lower-case letters, digits and hyphens.
 */

import { defineSubject } from "@engenho/conformance";
import { createInMemoryBackend, type KindDomain } from "@engenho/sdk";

const narrow: Omit<KindDomain, "kind"> = { scope: "namespaced", names: "[-a-z0-9]{1,32}" };

export default defineSubject({
  name: "namespaces required",
  open: () =>
    createInMemoryBackend({
      capabilities: {
        kinds: [
          { ...narrow, kind: "Pod" },
          { ...narrow, kind: "ConfigMap", defaultNamespace: "_cluster" },
        ],
      },
    }),
});
