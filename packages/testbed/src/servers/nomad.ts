/** Nomad, for backend-nomad. */

import type { ServerKind } from "./server-kind.ts";

/**
 * 1.6.3 is under the MPL 2.0. Nomad 1.7 and later is not open source, so never raise this version.
 */
export const nomad: ServerKind = {
  name: "nomad",
  variable: "ENGENHO_NOMAD",
  minimumVersion: "1.6.3",
  // `nomad version` contacts nothing, unlike the agent, which can check for updates.
  versionArguments: ["version"],
  versionPattern: /^Nomad v(\S+)$/m,
  conda: { package: "nomad", version: "1.6.3" },
};
