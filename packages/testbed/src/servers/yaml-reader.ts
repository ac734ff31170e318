/** Kubernetes' reader of YAML as a program, for the SDK's reader and writer to be compared with. */

import type { ServerKind } from "./server-kind.ts";

/** Takes a JSON list of texts as its input, and writes a list of `{ json }` or `{ error }`. */
export const kubernetesYaml: ServerKind = {
  name: "yaml-reader",
  variable: "ENGENHO_YAML_READER",
  minimumVersion: "1.6.0",
  versionArguments: ["--version"],
  versionPattern: /sigs\.k8s\.io\/yaml\sv(\S+)/,
  go: {
    directory: new URL("../../go/yaml-reader/", import.meta.url),
    package: ".",
    duration: "some seconds",
  },
};
