/** Decides the `managedFields` that an object has after a write. */

import { withDecodingDefaults } from "../defaults/with-defaults.ts";
import type { Kind } from "../kinds/kind.ts";
import { type FieldSet, setOfPaths } from "../ownership/field-set.ts";
import {
  decodeEntries,
  encodeEntries,
  entriesOf,
  recordUpdate,
} from "../ownership/managed-fields.ts";
import { afterScaling, hasOwner } from "../ownership/scale-entries.ts";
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
  if (verb === "apply" && subresource === "scale") {
    return encodeEntries(afterScaling(entriesOf(desired), replicasOf(kind)));
  }
  if (verb === "apply") return sent;
  if (verb === "internal") return existing;

  // A client may rewrite the entries, as kubectl does to migrate from client-side apply. `[{}]`
  // clears them.
  const isRewritten = subresource === undefined && isList(sent) && !isSame(sent, existing);
  const isCleared = isRewritten && (sent.length === 0 || isSame(sent, [{}]));
  const rewritten = isRewritten ? decodeEntries(sent) : undefined;
  const entries = isCleared ? [] : (rewritten ?? entriesOf(before));
  const writer = { kind, manager, subresource };
  // The writer owns the defaults, but not what the server allocates or adds in admission.
  const written = kind.custom === undefined ? withDecodingDefaults(kind, desired) : after;
  if (before === undefined) return encodeEntries(recordUpdate(entries, writer, {}, written));
  // As in Kubernetes, an object without entries is not tracked until its first apply.
  if (entries.length === 0) return undefined;
  const untracked = withMetadata(before, { managedFields: undefined });
  if (subresource !== "scale")
    return encodeEntries(recordUpdate(entries, writer, untracked, written));

  const replicas = replicasOf(kind);
  // kube-apiserver records nothing if the replica count has no owner.
  if (!hasOwner(entries, replicas)) return existing;
  return encodeEntries(recordUpdate(afterScaling(entries, replicas), writer, untracked, after));
}

function replicasOf(kind: Kind): FieldSet {
  return setOfPaths([replicasPathOf(kind).join(".")]);
}

/**
 * Whether two manifests differ at most in the timestamps of their `managedFields`. Such a write is
 * a no-op.
 */
export function isSameManifest(a: JsonObject, b: JsonObject): boolean {
  const content = (object: JsonObject): Json => withMetadata(object, { managedFields: undefined });
  const owners = (object: JsonObject): Json =>
    listAt(object, "metadata", "managedFields")
      .map((entry) => canonicalJson(isObject(entry) ? omit(entry, "time") : entry))
      .sort();
  return isSame(content(a), content(b)) && isSame(owners(a), owners(b));
}
