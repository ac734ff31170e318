/** Nomad's own JSON: what `nomad job inspect` prints and the API takes. */

import { isUtf8 } from "node:buffer";
import { BackendError, type FormatAdapter, k8sJson, type ResourceRef } from "@engenho/sdk";

/** Reads `{"Job": {"ID": …}}`, or the job alone. It is never translated: no other format says the same. */
export const nomadJson: FormatAdapter = Object.freeze({
  name: "nomad-json",
  format: "json",
  reference(body: Uint8Array): ResourceRef {
    const job = readJob(body);
    if ("apiVersion" in job) return kubernetesReference(body);
    const { ID, Namespace } = job;
    if (typeof ID !== "string" || ID === "") throw invalid("Job.ID must be a text", "Job.ID");
    if (Namespace !== undefined && Namespace !== null && typeof Namespace !== "string")
      throw invalid("Job.Namespace must be a text", "Job.Namespace");
    return { kind: "Job", name: ID, ...(Namespace ? { namespace: Namespace } : {}) };
  },
});

/** The job in such a body. @throws BackendError `invalid_manifest`, without a word of the body. */
export function readJob(body: Uint8Array): Readonly<Record<string, unknown>> {
  if (!isUtf8(body) || body.includes(0)) throw invalid("the body is not UTF-8: it may be UTF-16");
  let value: unknown;
  try {
    value = JSON.parse(new TextDecoder().decode(body));
  } catch (error) {
    const place = /position \d+/.exec((error as Error).message)?.[0];
    throw invalid(`the body is not JSON${place === undefined ? "" : `: see ${place}`}`);
  }
  const job = isObject(value) && "Job" in value ? value["Job"] : value;
  if (!isObject(job)) throw invalid('there is no job: {"Job": {"ID": …}}', "Job");
  return job;
}

/** So that a caller who applies a ConfigMap learns that there are only jobs; but a Job of Kubernetes is no job of Nomad's. */
function kubernetesReference(body: Uint8Array): ResourceRef {
  const ref = k8sJson.reference(body);
  if (ref.kind !== "Job") return ref;
  throw invalid('this is a Job of Kubernetes; one of Nomad is {"Job": {"ID": …}}', "apiVersion");
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function invalid(reason: string, field?: string): BackendError {
  return new BackendError("invalid_manifest", reason, { field });
}
