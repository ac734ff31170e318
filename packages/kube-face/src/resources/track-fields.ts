/** Decides the `managedFields` that an object has after a write. */

import { withTypeDefaultsOnly } from "../defaults/with-defaults.ts";
import { difference, intersection, isEmptySet, setOfPaths } from "../ownership/field-set.ts";
import {
  decodeEntries,
  encodeEntries,
  entriesOf,
  recordUpdate,
} from "../ownership/managed-fields.ts";
import {
  canonicalJson,
  isList,
  isObject,
  isSame,
  type Json,
  type JsonObject,
  omit,
  withMetadata,
} from "../values/json.ts";
import { at, listAt } from "../values/read.ts";
import { replicasPathOf } from "./scale.ts";
import type { WriteRequest } from "./write-request.ts";

/**
 * @param desired The object as the client sent or patched it.
 * @param before The object as clients saw it before the write.
 * @param after The object as clients will see it.
 */
export function managedFieldsAfter(
  { kind, verb, manager = "", subresource }: WriteRequest,
  desired: JsonObject,
  before: JsonObject | undefined,
  after: JsonObject,
): Json | undefined {
  const sent = at(desired, "metadata", "managedFields");
  const existing = at(before, "metadata", "managedFields");
  if (verb === "apply") return sent;
  if (verb === "internal") return existing;

  // A client may rewrite the entries, as kubectl does to migrate from client-side apply. `[{}]` clears them.
  const isRewritten = subresource === undefined && isList(sent) && !isSame(sent, existing);
  const isCleared = isRewritten && (sent.length === 0 || isSame(sent, [{}]));
  const rewritten = isRewritten ? decodeEntries(sent) : undefined;
  const entries = isCleared ? [] : (rewritten ?? entriesOf(before));
  const writer = { kind, manager, subresource };
  if (before === undefined) {
    // The creator owns the defaults, but not what the server allocates or adds in admission.
    const created = kind.custom === undefined ? withTypeDefaultsOnly(kind, desired) : after;
    return encodeEntries(recordUpdate(entries, writer, {}, created));
  }
  // As in Kubernetes, an object without entries is not tracked until its first apply.
  if (entries.length === 0) return undefined;
  const untracked = withMetadata(before, { managedFields: undefined });
  if (subresource !== "scale")
    return encodeEntries(recordUpdate(entries, writer, untracked, after));

  // kube-apiserver tracks a Scale as an object of its own. It records nothing if the replica count has no owner, and it
  // takes the count away from updates of the parent even if the value stays the same.
  const replicas = setOfPaths([replicasPathOf(kind).join(".")]);
  if (entries.every(({ fields }) => isEmptySet(intersection(replicas, fields)))) return existing;
  const released = entries.map((entry) =>
    entry.operation === "Update" && entry.subresource === undefined
      ? { ...entry, fields: difference(entry.fields, replicas) }
      : entry,
  );
  return encodeEntries(recordUpdate(released, writer, untracked, after));
}

/** Whether two manifests differ at most in the timestamps of their `managedFields`. Such a write is a no-op. */
export function isSameManifest(a: JsonObject, b: JsonObject): boolean {
  const content = (object: JsonObject): Json => withMetadata(object, { managedFields: undefined });
  const owners = (object: JsonObject): Json =>
    listAt(object, "metadata", "managedFields")
      .map((entry) => canonicalJson(isObject(entry) ? omit(entry, "time") : entry))
      .sort();
  return isSame(content(a), content(b)) && isSame(owners(a), owners(b));
}
