/**
 * Builds the manifest of an object that another client has edited. It has the current values of the
 * fields that the store applied or that other clients have set. It leaves out what this cluster
 * added, such as defaults, a Service's address, a Job's selector and a claim's volume, because a
 * restore could not write those again.
 */

import type { ManifestValue, ResourceRef } from "@engenho/sdk";
import type { ServedKind } from "../api/served-kinds.ts";
import { serverMetadata } from "./applied-manifest.ts";
import {
  type FieldSet,
  isAppliedItem,
  isLeaf,
  isLiveItem,
  isSameScalar,
  isStoreEntry,
  type ItemKeys,
} from "./field-sets.ts";
import type { KubeObject, ManagedFields } from "./kube-object.ts";
import { type Mapping, mappingOf } from "./mapping.ts";
import { envelopeKey, revisionKey, storeLabel } from "./marks.ts";
import { isSameOwner, ownerNameOf, ownersNamedIn } from "./owners.ts";

type JsonObject = Record<string, unknown>;

/** What selects the parts of one value to show. */
interface Selection {
  /** The value in the applied manifest, if it has one. */
  readonly applied: ManifestValue | undefined;
  /** What the store owns of it. Only needed to learn the keys of list items. */
  readonly ours: readonly FieldSet[];
  /** What other clients own of it. */
  readonly theirs: readonly FieldSet[];
}

/** The field managers of the control plane. k3s runs all of it under one name. */
const controlPlane: ReadonlySet<string | undefined> = new Set([
  "k3s",
  "kube-apiserver",
  "kube-controller-manager",
  "kube-scheduler",
  "kubelet",
]);

const marks: ReadonlySet<string> = new Set([storeLabel, envelopeKey, revisionKey]);

export function editedManifest(
  object: KubeObject,
  applied: Mapping,
  ref: ResourceRef,
  kind: ServedKind,
): JsonObject {
  const apiVersion = [kind.group, kind.versions[0]].filter(Boolean).join("/");
  const entries = clientEntries(object);
  const ours = entries.filter(isStoreEntry);
  const theirs = entries.filter((entry) => !isStoreEntry(entry));
  // Field names differ between API versions. Showing too much is then better than dropping a user's
  // field.
  const canSelect = ours.length > 0 && entries.every((entry) => entry.apiVersion === apiVersion);
  const selection = { applied, ours: fieldSetsOf(ours), theirs: fieldSetsOf(theirs) };
  const fields = canSelect ? selectFields(object, selection) : { ...object };
  delete fields["status"];
  // The items of a list response have no apiVersion and kind.
  return {
    apiVersion,
    kind: kind.objectKind,
    ...fields,
    metadata: metadataOf(fields["metadata"] as JsonObject, object, applied, ref),
  };
}

/** What clients own of an object, apart from its status and the control plane's fields. */
export function clientEntries({ metadata }: KubeObject): ManagedFields[] {
  return (metadata.managedFields ?? []).filter(
    ({ manager, subresource }) => subresource !== "status" && !controlPlane.has(manager),
  );
}

function fieldSetsOf(entries: readonly ManagedFields[]): FieldSet[] {
  return entries.map(({ fieldsV1 = {} }) => fieldsV1);
}

function metadataOf(
  selected: JsonObject,
  object: KubeObject,
  applied: Mapping,
  { name, namespace }: ResourceRef,
): JsonObject {
  const metadata: JsonObject = {};
  for (const [key, value] of Object.entries(selected)) {
    if (serverMetadata.has(key) || key === "ownerReferences") continue;
    if (key === "labels" || key === "annotations") {
      const unmarked = Object.entries(value as JsonObject).filter(([each]) => !marks.has(each));
      if (unmarked.length > 0) metadata[key] = Object.fromEntries(unmarked);
    } else metadata[key] = value;
  }
  // Owners that the manifest does not name were added by this cluster's controllers.
  const named = ownersNamedIn(applied);
  const owners = (object.metadata.ownerReferences ?? []).filter((reference) =>
    named.some((owner) => isSameOwner(owner, ownerNameOf(reference))),
  );
  if (owners.length > 0) metadata["ownerReferences"] = owners;
  metadata["name"] = name;
  if (namespace !== undefined) metadata["namespace"] = namespace;
  return metadata;
}

function select(live: unknown, selection: Selection): unknown {
  if (Array.isArray(live)) return selectItems(live, selection);
  // Integers too large for a number are objects without a prototype.
  const isObject =
    typeof live === "object" && live !== null && Object.getPrototypeOf(live) !== null;
  const isOwnedWhole = selection.theirs.some((fields) => Object.keys(fields).length === 0);
  return isObject && !isOwnedWhole ? selectFields(live as JsonObject, selection) : live;
}

function selectFields(
  live: Readonly<JsonObject>,
  { applied, ours, theirs }: Selection,
): JsonObject {
  const selected: [string, unknown][] = [];
  for (const [key, value] of Object.entries(live)) {
    const child: Selection = {
      applied: mappingOf(applied).get(key),
      ours: childrenOf(ours, `f:${key}`),
      theirs: childrenOf(theirs, `f:${key}`),
    };
    if (child.applied !== undefined || child.theirs.length > 0)
      selected.push([key, select(value, child)]);
  }
  return Object.fromEntries(selected);
}

function selectItems(live: readonly unknown[], { applied, ours, theirs }: Selection): unknown[] {
  const sets = [...ours, ...theirs];
  // The server treats this list as one value.
  if (sets.every(isLeaf)) return [...live];
  const names = [...new Set(sets.flatMap((fields) => Object.keys(fields)))].filter(
    (name) => name !== ".",
  );
  const identities = names.map((name) => ({
    name,
    identity: JSON.parse(name.slice(2)) as unknown,
  }));
  const appliedItems: readonly ManifestValue[] = Array.isArray(applied) ? applied : [];
  return live.flatMap((item) => {
    const match = identities.find(({ name, identity }) =>
      name.startsWith("k:") ? isLiveItem(item, identity as ItemKeys) : identity === item,
    );
    if (match === undefined) return [];
    const { name, identity } = match;
    if (!name.startsWith("k:")) {
      const isApplied = appliedItems.some((each) => isSameScalar(each, item));
      return isApplied || childrenOf(theirs, name).length > 0 ? [item] : [];
    }
    const keys = identity as ItemKeys;
    const child: Selection = {
      applied: bestMatch(appliedItems, keys),
      ours: childrenOf(ours, name),
      theirs: childrenOf(theirs, name),
    };
    return [select(item, child)];
  });
}

/**
 * Prefers an item that spells out every key: port 53 with protocol UDP, rather than port 53 with
 * the default protocol.
 */
function bestMatch(items: readonly ManifestValue[], keys: ItemKeys): ManifestValue | undefined {
  const matches = items.filter((item) => isAppliedItem(item, keys));
  const isExact = (item: ManifestValue): boolean =>
    Object.keys(keys).every((key) => mappingOf(item).has(key));
  return matches.find(isExact) ?? matches[0];
}

function childrenOf(sets: readonly FieldSet[], name: string): FieldSet[] {
  return sets.flatMap((fields) => (name in fields ? [fields[name] as FieldSet] : []));
}
