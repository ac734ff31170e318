/** Compares two snapshots. Reports field names but never values, which may be secrets. */

import { isDeepStrictEqual } from "node:util";
import {
  compareReferences,
  decodeEnvelope,
  formatReference,
  type ManifestValue,
  readJson,
  readYaml,
  referenceKey,
  type ResourceRef,
  type SnapshotEntry,
} from "@engenho/sdk";
import {
  areCopies,
  type HeldEnvelope,
  mixRecordKind,
  isEtcdRecordKind,
} from "@engenho/sdk/internal";

export interface Difference {
  /** `removed` is only in the first snapshot, and `added` only in the second. */
  readonly type: "removed" | "added" | "changed";
  readonly ref: ResourceRef;
  /** The paths of the changed fields. Empty if only formatting or comments differ. */
  readonly fields: readonly string[];
}

/** One side of a comparison. */
export interface Content extends Pick<HeldEnvelope, "store"> {
  readonly entries: readonly SnapshotEntry[];
}

/** Fields that differ between two stores even if the same file was applied to both. */
const generatedFields = new Set([
  "metadata.uid",
  "metadata.creationTimestamp",
  "metadata.generation",
  "metadata.resourceVersion",
  "metadata.managedFields",
]);

const maxFieldsShown = 8;

/**
 * Returns the differences in snapshot order. Generated fields, formatting and the etcd face's
 * records count only with `exact`. What a store leaves out, as Nomad does tokens, never counts.
 */
export function differences(
  from: Content,
  to: Content,
  { exact }: { readonly exact: boolean },
): readonly Difference[] {
  const unmatched = new Map(from.entries.map((entry) => [referenceKey(entry.ref), entry]));
  const found: Difference[] = [];
  for (const { ref, envelope } of to.entries) {
    const key = referenceKey(ref);
    const before = unmatched.get(key)?.envelope;
    unmatched.delete(key);
    if (before === undefined) {
      found.push({ type: "added", ref, fields: [] });
    } else if (
      !areCopies(ref, { store: from.store, envelope: before }, { store: to.store, envelope })
    ) {
      const fields = [...changedFields(valueOf(before), valueOf(envelope), "")].filter(
        (field) => exact || !generatedFields.has(field.replace(/\[.*/, "")),
      );
      if (exact || fields.length > 0) found.push({ type: "changed", ref, fields });
    }
  }
  for (const { ref } of unmatched.values()) found.push({ type: "removed", ref, fields: [] });
  return found
    .filter(({ ref }) => ref.kind !== mixRecordKind)
    .filter(({ ref }) => exact || !isEtcdRecordKind(ref.kind))
    .sort((a, b) => compareReferences(a.ref, b.ref));
}

/** `Deployment shop/web: spec.replicas` */
export function summaryOf({ type, ref, fields }: Difference): string {
  if (type !== "changed") return formatReference(ref);
  const shown = fields.slice(0, maxFieldsShown).join(", ") || "the text";
  const hidden = fields.length - maxFieldsShown;
  return `${formatReference(ref)}: ${shown}${hidden > 0 ? `, and ${hidden} more` : ""}`;
}

/** A payload that cannot be parsed into fields, such as HCL, is compared as one string. */
function valueOf(envelope: Uint8Array): ManifestValue {
  const { format = "yaml", payload } = decodeEnvelope(envelope);
  try {
    const value =
      format === "json" ? readJson(payload) : format === "yaml" ? readYaml(payload) : null;
    if (value instanceof Map) return value;
  } catch {
    // A store may hold opaque payloads.
  }
  return Buffer.from(payload).toString("latin1");
}

function* changedFields(a: unknown, b: unknown, path: string): Generator<string> {
  if (a instanceof Map && b instanceof Map) {
    for (const key of new Set<string>([...a.keys(), ...b.keys()]))
      yield* changedFields(a.get(key), b.get(key), path === "" ? key : `${path}.${key}`);
  } else if (Array.isArray(a) && Array.isArray(b) && a.length === b.length) {
    for (const index of a.keys()) yield* changedFields(a[index], b[index], `${path}[${index}]`);
  } else if (!isDeepStrictEqual(a, b)) yield path;
}
