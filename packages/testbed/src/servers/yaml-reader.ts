/** Kubernetes' YAML parser as a program. The SDK's YAML reader and writer are compared with it. */

import type { ServerKind } from "./server-kind.ts";

/**
 * Reads a JSON list of YAML documents from standard input, and prints a list of
 * `{ json, strictError? }` or `{ error }`.
 */
export const kubernetesYaml: ServerKind = {
  name: "yaml-reader",
  variable: "ENGENHO_YAML_READER",
  minimumVersion: "1.6.0",
  versionArguments: ["--version"],
  versionPattern: /sigs\.k8s\.io\/yaml\sv(\S+)/,
  go: {
    directory: new URL("../../go/yaml-reader/", import.meta.url),
    package: ".",
    duration: "a few seconds",
  },
};
