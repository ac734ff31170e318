/** Nomad's own JSON format, as printed by `nomad job run -output` and `nomad job inspect`. */

import { isUtf8 } from "node:buffer";
import { BackendError, type FormatAdapter, k8sJson, type ResourceRef } from "@engenho/sdk";

/**
 * Reads `{"Job": {"ID": …}}`, or the job without that wrapper. It cannot be converted to another
 * format.
 */
export const nomadJson: FormatAdapter = Object.freeze({
  name: "nomad-json",
  format: "json",
  reference(body: Uint8Array): ResourceRef {
    const job = parseJsonJob(body);
    if ("apiVersion" in job) return kubernetesReference(body);
    const { ID, Namespace } = job;
    if (typeof ID !== "string" || ID === "")
      throw invalid("Job.ID must be a non-empty string", "Job.ID");
    if (Namespace !== undefined && Namespace !== null && typeof Namespace !== "string")
      throw invalid("Job.Namespace must be a string", "Job.Namespace");
    return { kind: "Job", name: ID, ...(Namespace ? { namespace: Namespace } : {}) };
  },
});

/**
 * Returns the job in a JSON body.
 *
 * @throws BackendError `invalid_manifest`. The message never quotes the body.
 */
export function parseJsonJob(body: Uint8Array): Readonly<Record<string, unknown>> {
  if (!isUtf8(body) || body.includes(0))
    throw invalid("the body is not valid UTF-8: if it is UTF-16, convert it");
  let value: unknown;
  try {
    value = JSON.parse(new TextDecoder().decode(body));
  } catch (error) {
    const position = /position \d+/.exec((error as Error).message)?.[0];
    throw invalid(`the body is not valid JSON${position === undefined ? "" : ` at ${position}`}`);
  }
  const job = isObject(value) && "Job" in value ? value["Job"] : value;
  if (!isObject(job)) throw invalid('expected a job of the form {"Job": {"ID": …}}', "Job");
  return job;
}

/**
 * Returns the reference of a Kubernetes manifest, so that the SDK can refuse its kind by name. A
 * Kubernetes Job is refused here.
 */
function kubernetesReference(body: Uint8Array): ResourceRef {
  const ref = k8sJson.reference(body);
  if (ref.kind !== "Job") return ref;
  const reason = 'this is a Kubernetes Job; a Nomad job has the form {"Job": {"ID": …}}';
  throw invalid(reason, "apiVersion");
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function invalid(reason: string, field?: string): BackendError {
  return new BackendError("invalid_manifest", reason, { field });
}
