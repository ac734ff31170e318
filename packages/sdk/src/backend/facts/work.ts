/** Reads from a Job or Pod whether it has run to its end, and what it runs. */

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { hclTokens } from "../../adapters/hcl-tokens.ts";
import { type ManifestValue, readJson, readYaml, writeJson } from "../../adapters/index.ts";
import { decodeEnvelope, type SnapshotEntry } from "../../codec/index.ts";
import { BackendError, type ResourceRef } from "../../contract/index.ts";
import { compareText } from "../../reference/index.ts";

type Fields = Readonly<Record<string, unknown>>;

/** Whether resources of this kind can run to an end. */
export function isWork({ kind }: Pick<ResourceRef, "kind">): boolean {
  return kind === "Job" || kind === "Pod";
}

/** Whether a Kubernetes object's status is final. Any of its fields may have any type. */
export function hasFinished(kind: string, object: Fields): boolean {
  const { conditions, phase }: Fields = Object(object["status"]);
  if (kind === "Pod") {
    // A Pod that always restarts can only fail, as by an eviction. It has not done its work then.
    const { restartPolicy }: Fields = Object(object["spec"]);
    const runsOnce = restartPolicy === "Never" || restartPolicy === "OnFailure";
    return runsOnce && (phase === "Succeeded" || phase === "Failed");
  }
  if (kind !== "Job" || !Array.isArray(conditions)) return false;
  return conditions.some((condition) => {
    const { type, status }: Fields = Object(condition);
    return (type === "Complete" || type === "Failed") && status === "True";
  });
}

/** Whether the manifest has a final status, as in an export or a served directory. */
export function showsFinished({ ref, envelope }: SnapshotEntry): boolean {
  if (!isWork(ref)) return false;
  // Most manifests have no such status, and searching is much cheaper than parsing.
  if (!/Complete|Succeeded|Failed/.test(new TextDecoder().decode(envelope))) return false;
  const manifest = manifestIn(envelope);
  return manifest !== undefined && hasFinished(ref.kind, plain(manifest) as Fields);
}

/** Changes with what a Job or Pod runs, but not with its metadata, its layout or a comment. */
export function digestOfWork(envelope: Uint8Array): string {
  const manifest = manifestIn(envelope);
  const spec = manifest?.get("spec");
  const template = spec instanceof Map ? spec.get("template") : undefined;
  const work = template ?? spec ?? manifest;
  const bytes = work === undefined ? withoutComments(envelope) : writeJson(sorted(work));
  return bytesToHex(sha256(bytes).subarray(0, 16));
}

/** The words and strings of an HCL payload. Any other payload is returned as it is. */
function withoutComments(envelope: Uint8Array): Uint8Array {
  const { format, payload } = decodeEnvelope(envelope);
  if (format !== "hcl") return payload;
  try {
    return new TextEncoder().encode(hclTokens(payload).join(" "));
  } catch (error) {
    if (BackendError.is(error)) return payload;
    throw error;
  }
}

function manifestIn(envelope: Uint8Array): ReadonlyMap<string, ManifestValue> | undefined {
  const { format = "yaml", payload } = decodeEnvelope(envelope);
  if (format !== "yaml" && format !== "json") return undefined;
  try {
    const manifest = format === "json" ? readJson(payload) : readYaml(payload);
    return manifest instanceof Map ? manifest : undefined;
  } catch (error) {
    // A store may hold opaque payloads.
    if (BackendError.is(error)) return undefined;
    throw error;
  }
}

function plain(value: ManifestValue): unknown {
  return JSON.parse(new TextDecoder().decode(writeJson(value)));
}

function sorted(value: ManifestValue): ManifestValue {
  if (Array.isArray(value)) return value.map(sorted);
  if (!(value instanceof Map)) return value;
  const fields = [...(value as ReadonlyMap<string, ManifestValue>)];
  fields.sort(([a], [b]) => compareText(a, b));
  return new Map(fields.map(([key, field]) => [key, sorted(field)]));
}
