/** Nomad's jobs and those of Kubernetes share the kind `Job`. Neither may replace the other. */

import { readJson } from "../../adapters/json-reader.ts";
import { readYamlAllowingNonFinite } from "../../adapters/yaml/read-yaml.ts";
import { BackendError } from "../../contract/index.ts";
import { type Draft, payloadOf } from "../cache/entry.ts";

/** @throws BackendError `conflict` if one is a job in HCL, and the other a Kubernetes Job. */
export function checkJobCollision(draft: Draft, present: Draft | undefined): void {
  if (present === undefined || draft.ref.kind !== "Job") return;
  if (draft.format === "hcl" && isKubernetesJob(present))
    throw collision("this Nomad job would replace the Kubernetes Job", draft);
  if (present.format === "hcl" && isKubernetesJob(draft))
    throw collision("this Kubernetes Job would replace the Nomad job", draft);
}

function collision(problem: string, { ref }: Draft): BackendError {
  return new BackendError("conflict", `${problem} ${ref.name}: rename one of them`);
}

/** JSON can also be Nomad's own form of a job. The etcd face's envelopes have no format. */
function isKubernetesJob(entry: Draft): boolean {
  const { format = "json" } = entry;
  if (format !== "json" && format !== "yaml") return false;
  const payload = payloadOf(entry);
  // kube-apiserver's protobuf and ciphertext start like this.
  if (String.fromCharCode(...payload.subarray(0, 3)) === "k8s") return true;
  try {
    const manifest = format === "json" ? readJson(payload) : readYamlAllowingNonFinite(payload);
    return manifest instanceof Map && manifest.get("apiVersion") === "batch/v1";
  } catch {
    return false;
  }
}
