/** Reads owner references by kind and name, which unlike uids mean the same in every cluster. */

import type { ResourceRef } from "@engenho/sdk";
import { referenceKindOf, splitApiVersion } from "../api/served-kinds.ts";
import { tokenSecretType } from "./applied-manifest.ts";
import { isStoreEntry } from "./field-sets.ts";
import type { KubeObject, OwnerReference } from "./kube-object.ts";
import { type Mapping, mappingAt, mappingOf } from "./mapping.ts";

/** An owner's reference without a namespace, which an owner reference does not state. */
export type OwnerName = Pick<ResourceRef, "kind" | "name">;

/** Names the ServiceAccount of a token Secret. The cluster deletes the Secret with that account. */
export const accountAnnotation = "kubernetes.io/service-account.name";

export function ownerNameOf({ apiVersion, kind, name }: OwnerReference): OwnerName {
  return { kind: referenceKindOf(splitApiVersion(apiVersion).group, kind), name };
}

/** The owners that a manifest names. Malformed references are left out. */
export function ownersNamedIn(manifest: Mapping): OwnerName[] {
  const references = mappingAt(manifest, "metadata").get("ownerReferences");
  if (!Array.isArray(references)) return [];
  return references.map(mappingOf).flatMap((reference) => {
    const apiVersion = reference.get("apiVersion");
    const kind = reference.get("kind");
    const name = reference.get("name");
    if (typeof apiVersion !== "string" || typeof kind !== "string" || typeof name !== "string")
      return [];
    return name === "" ? [] : [ownerNameOf({ apiVersion, kind, name })];
  });
}

/** The owners that a manifest names, and its account if it is a token Secret. */
export function needsNamedIn(manifest: Mapping): OwnerName[] {
  const needs = ownersNamedIn(manifest);
  const account = mappingAt(manifest, "metadata", "annotations").get(accountAnnotation);
  if (manifest.get("type") === tokenSecretType && typeof account === "string")
    needs.push({ kind: "ServiceAccount", name: account });
  return needs;
}

/**
 * The owners that stay whatever the store applies. An apply removes only references that no other
 * client has set.
 */
export function ownersSetByOthers({ metadata }: KubeObject): OwnerName[] {
  const { ownerReferences = [], managedFields = [] } = metadata;
  const isOnlyApplied = ({ uid }: OwnerReference): boolean => {
    const setters = managedFields.filter(({ fieldsV1 }) => {
      const references = Object(fieldsV1?.["f:metadata"])["f:ownerReferences"];
      return `k:${JSON.stringify({ uid })}` in Object(references);
    });
    return setters.length > 0 && setters.every(isStoreEntry);
  };
  return ownerReferences.filter((each) => !isOnlyApplied(each)).map(ownerNameOf);
}

export function isSameOwner(a: OwnerName, b: OwnerName): boolean {
  return a.kind === b.kind && a.name === b.name;
}

/** The references that an owner can have: it is cluster-scoped, or in its dependent's namespace. */
export function placesOf(owner: OwnerName, { namespace }: ResourceRef): ResourceRef[] {
  return namespace === undefined ? [owner] : [owner, { ...owner, namespace }];
}
