/** Finds the objects that the cluster would delete together with their owner or service account. */

import {
  BackendError,
  referenceKey,
  type RemovalPlan,
  type ResourceRef,
  type SnapshotEntry,
} from "@engenho/sdk";
import { isBrokenKind, listObjects, type ObjectList } from "../api/list-objects.ts";
import { collectionPath, mayBeCustom, type ServedKind } from "../api/served-kinds.ts";
import { appliedManifest } from "../objects/applied-manifest.ts";
import { type KubeObject, referenceOf } from "../objects/kube-object.ts";
import {
  accountAnnotation,
  needsNamedIn,
  type OwnerName,
  ownerNameOf,
  placesOf,
} from "../objects/owners.ts";
import { briefRetryMs } from "../source.ts";
import type { Sources } from "../sources.ts";
import type { StoreParts } from "../store-parts.ts";

export interface Dependent {
  readonly ref: ResourceRef;
  /** The objects whose deletion makes the cluster delete this one. */
  readonly needs: readonly OwnerName[];
  /**
   * Whether a controller made it for its owner, so that it is meant to be deleted with that owner.
   */
  readonly isGenerated: boolean;
  /** If set, what it needs must stay for this reason, even if the object itself is removed. */
  readonly reason?: string;
}

export interface Cluster {
  readonly sources: Sources;
  readonly parts: StoreParts;
  readonly signal: AbortSignal | undefined;
}

/** Above this many namespaces, a kind is listed once for the whole cluster. */
const maxSeparateLists = 3;

/**
 * Field managers that act for a person. `kubectl create job --from` sets `controller: true` too.
 */
const userManagers = /^(kubectl|engenho$)/;

/** The store's dependents as they will be once `plan.writing` is written. */
export function storedDependents({ writing = [] }: RemovalPlan, sources: Sources): Dependent[] {
  const objects = sources.all.flatMap((source) => [...source.objects]);
  const current = new Map(objects.map((object) => [referenceKey(object.ref), object]));
  const dependents = new Map<string, Dependent>();
  for (const [key, { ref, needs }] of current)
    dependents.set(key, { ref, needs, isGenerated: false });
  for (const entry of writing) {
    const key = referenceKey(entry.ref);
    const lasting = current.get(key)?.ownersSetByOthers ?? [];
    const needs = [...needsOfEntry(entry), ...lasting];
    dependents.set(key, { ref: entry.ref, needs, isGenerated: false });
  }
  return [...dependents.values()].filter(({ needs }) => needs.length > 0);
}

function needsOfEntry(entry: SnapshotEntry): OwnerName[] {
  try {
    return needsNamedIn(appliedManifest(entry));
  } catch (error) {
    // The restore itself refuses an entry that is not a manifest, and names it.
    if (BackendError.is(error)) return [];
    throw error;
  }
}

/**
 * The dependents outside the store that may need one of `candidates`. Kinds that the user may not
 * list, or whose server is broken, are left out: they would otherwise block every removal.
 */
export async function foreignDependents(
  candidates: readonly ResourceRef[],
  leaving: ReadonlySet<string>,
  cluster: Cluster,
): Promise<Dependent[]> {
  if (candidates.length === 0) return [];
  const { sources, parts, signal } = cluster;
  const stored = new Set(sources.all.flatMap(({ objects }) => [...objects].map(({ uid }) => uid)));
  const places = new Set(candidates.map(({ namespace }) => namespace));
  const { all } = await sources.discovery.refresh(signal);
  const kinds = all.filter(
    ({ kind, verbs }) => kind !== "Event" && verbs.includes("list") && verbs.includes("delete"),
  );
  const lists = kinds.map(async (kind) => {
    const objects = await listNear(kind, places, cluster);
    return objects.flatMap((object) => {
      const { uid, deletionTimestamp } = object.metadata;
      if (stored.has(uid) || deletionTimestamp !== undefined) return [];
      const dependent = dependentOf(object, referenceOf(object, kind, parts.prefix), leaving);
      return dependent.needs.length > 0 ? [dependent] : [];
    });
  });
  return (await Promise.all(lists)).flat();
}

function dependentOf(
  { metadata }: KubeObject,
  ref: ResourceRef,
  leaving: ReadonlySet<string>,
): Dependent {
  const { ownerReferences = [], managedFields = [], annotations = {} } = metadata;
  const needs = ownerReferences.map(ownerNameOf);
  const isLinkedByUser = managedFields.some(
    ({ manager = "", fieldsV1 }) =>
      userManagers.test(manager) && "f:ownerReferences" in Object(fieldsV1?.["f:metadata"]),
  );
  const controller = isLinkedByUser ? undefined : ownerReferences.find((each) => each.controller);
  const account = ref.kind === "Secret" ? annotations[accountAnnotation] : undefined;
  if (account === undefined) return { ref, needs, isGenerated: controller !== undefined };
  // A token is deleted with its account even if the object that it was generated for stays.
  const isGenerated =
    controller !== undefined &&
    placesOf(ownerNameOf(controller), ref).some((owner) => leaving.has(referenceKey(owner)));
  return { ref, needs: [...needs, { kind: "ServiceAccount", name: account }], isGenerated };
}

/**
 * Lists the objects of a kind that can have an owner in one of these places.
 *
 * @param places Namespaces. Undefined stands for a cluster-scoped owner, whose dependents can be
 *   anywhere.
 */
async function listNear(
  kind: ServedKind,
  places: ReadonlySet<string | undefined>,
  cluster: Cluster,
): Promise<ObjectList["items"]> {
  const isWide = places.has(undefined) || (kind.isNamespaced && places.size > maxSeparateLists);
  // A prefix is set when many test stores share one server. A cluster-wide list would read the
  // objects of all of them.
  if (isWide && cluster.parts.prefix === "") {
    const everywhere = await listIn(kind, undefined, cluster);
    if (everywhere !== "forbidden") return everywhere;
  }
  if (!kind.isNamespaced) return [];
  const lists: ObjectList["items"][] = [];
  for (const namespace of places) {
    if (namespace === undefined) continue;
    const objects = await listIn(kind, cluster.parts.prefix + namespace, cluster);
    if (objects !== "forbidden") lists.push(objects);
  }
  return lists.flat();
}

async function listIn(
  kind: ServedKind,
  namespace: string | undefined,
  { parts, signal }: Cluster,
): Promise<ObjectList["items"] | "forbidden"> {
  const isCustom = mayBeCustom(kind.group);
  const result = await listObjects(parts.client, {
    path: collectionPath(kind, namespace),
    metadataOnly: true,
    signal,
    ...(isCustom && { retryMs: briefRetryMs }),
  });
  if (!("error" in result)) return result.items;
  if (result.status === 403) return "forbidden";
  if (isBrokenKind(kind.group, result.status)) return [];
  throw result.error;
}
