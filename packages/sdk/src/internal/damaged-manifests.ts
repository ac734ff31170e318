/** Finds damaged manifests inside intact envelopes, for commands. A store never checks them. */

import { createAdapterRegistry, type FormatAdapter } from "../adapters/index.ts";
import { syntaxProblem } from "../adapters/syntax-problem.ts";
import { readEnvelopeMember } from "../codec/envelope-member.ts";
import { decodeEnvelope, type SnapshotEntry } from "../codec/index.ts";
import { formatReference } from "../reference/index.ts";
import { isEtcdRecordKind } from "./etcd-record-kinds.ts";

const adapters = createAdapterRegistry();

/** Names the entries that do not parse in their built-in format, or lack an `apiVersion`. */
export function damagedManifests(
  entries: readonly SnapshotEntry[],
): { readonly where: string; readonly reason: string }[] {
  return entries.flatMap(({ ref, envelope }) => {
    const { payload, adapter } = manifestIn(envelope);
    const reason = adapter && problemOf(payload, adapter);
    return reason === undefined ? [] : [{ where: formatReference(ref), reason }];
  });
}

/** Counts the entries that {@link damagedManifests} cannot check, such as protobuf. */
export function uncheckedManifests(entries: readonly SnapshotEntry[]): number {
  return entries.filter(
    ({ ref, envelope }) =>
      !isEtcdRecordKind(ref.kind) && manifestIn(envelope).adapter === undefined,
  ).length;
}

function manifestIn(envelope: Uint8Array): {
  readonly payload: Uint8Array;
  readonly adapter: FormatAdapter | undefined;
} {
  const { format: label = "native", payload } = decodeEnvelope(envelope);
  // kube-apiserver's protobuf and ciphertext never start with a brace.
  const ofEtcd = payload[0] === "{".charCodeAt(0) ? "json" : "native";
  const format = isEtcdValue(envelope) ? ofEtcd : label;
  return { payload, adapter: format === "native" ? undefined : adapters.find(format) };
}

function problemOf(payload: Uint8Array, adapter: FormatAdapter): string | undefined {
  if (adapter.parse === undefined) return syntaxProblem(payload, adapter);
  try {
    const root = adapter.parse(payload);
    const isObject = root instanceof Map && root.has("kind") && root.has("metadata");
    return isObject && !root.has("apiVersion") ? "the manifest has no apiVersion" : undefined;
  } catch {
    return syntaxProblem(payload, adapter);
  }
}

/** The etcd face keeps an adopted key's format, even if its new value is protobuf or ciphertext. */
function isEtcdValue(envelope: Uint8Array): boolean {
  try {
    return readEnvelopeMember(envelope, "etcd") !== undefined;
  } catch {
    return false;
  }
}
