/** Compares two snapshots. Names fields and never their values, which may be secrets. */

import { isDeepStrictEqual } from "node:util";
import {
  compareReferences,
  decodeEnvelope,
  formatReference,
  type ManifestValue,
  readJson,
  readYaml,
  referenceKey,
  type SnapshotEntry,
} from "@engenho/sdk";

/** These differ between two stores to which the same file was applied. */
const bookkeeping = new Set(
  ["uid", "creationTimestamp", "generation", "resourceVersion", "managedFields"].map(
    (field) => `metadata.${field}`,
  ),
);

const mostFields = 8;

/** A line for each resource: `-` only in the first, `+` only in the second, `~` different. */
export function differences(
  from: readonly SnapshotEntry[],
  to: readonly SnapshotEntry[],
  isExact: boolean,
): readonly string[] {
  const byKey = (entries: readonly SnapshotEntry[]) =>
    new Map(entries.map((entry) => [referenceKey(entry.ref), entry]));
  const [first, second] = [byKey(from), byKey(to)];
  const all = [...new Map([...first, ...second])].sort(([, a], [, b]) =>
    compareReferences(a.ref, b.ref),
  );
  return all.flatMap(([key, { ref }]) => {
    const [a, b] = [first.get(key)?.envelope, second.get(key)?.envelope];
    if (a === undefined || b === undefined) return `${a ? "-" : "+"} ${formatReference(ref)}`;
    if (Buffer.compare(a, b) === 0) return [];
    const fields = [...changedFields(valueOf(a), valueOf(b), "")].filter(
      (field) => isExact || !bookkeeping.has(field.replace(/\[.*/, "")),
    );
    if (fields.length === 0 && !isExact) return [];
    const more = fields.length > mostFields ? `, and ${fields.length - mostFields} more` : "";
    return `~ ${formatReference(ref)}: ${fields.slice(0, mostFields).join(", ") || "the text"}${more}`;
  });
}

/** What has no fields to read, as HCL, is compared by its bytes. */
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
