/**
 * Looks for objects that would be lost if a Namespace or a CustomResourceDefinition were deleted.
 */

import { formatReference, referenceKey, type ResourceRef } from "@engenho/sdk";
import { dataOf } from "../api/api-error.ts";
import type { Discovery } from "../api/discovery.ts";
import { listObjects } from "../api/list-objects.ts";
import { collectionPath, type ServedKind } from "../api/served-kinds.ts";
import { definitionOf } from "../objects/definition.ts";
import { type KubeObject, referenceOf } from "../objects/kube-object.ts";
import { envelopeKey, storeLabel } from "../objects/marks.ts";
import { ownerNameOf, placesOf } from "../objects/owners.ts";
import { staleGroupReason } from "../sources.ts";
import type { StoreParts } from "../store-parts.ts";

/** The restore for which a Namespace or definition is inspected. */
export interface Inspection {
  readonly discovery: Discovery;
  readonly parts: StoreParts;
  /** The keys of the resources that the restore removes. */
  readonly leaving: ReadonlySet<string>;
  /** The resources that must exist afterwards. In a dry run they may not exist yet. */
  readonly staying: readonly ResourceRef[];
  readonly signal: AbortSignal | undefined;
}

interface Listed {
  readonly ref: ResourceRef;
  readonly metadata: KubeObject["metadata"];
}

const systemNamespaces: ReadonlySet<string> = new Set([
  "default",
  "kube-node-lease",
  "kube-public",
  "kube-system",
]);

/** Objects that Kubernetes, OpenShift and Istio create in every namespace. */
const automaticObjects: ReadonlySet<string> = new Set([
  "ConfigMap/istio-ca-root-cert",
  "ConfigMap/kube-root-ca.crt",
  "ConfigMap/openshift-service-ca.crt",
  "ServiceAccount/default",
]);

const definitionsPath = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

/**
 * Undefined if the Namespace is safe to delete.
 * @throws BackendError if a kind cannot be listed.
 */
export async function reasonToKeepNamespace(
  name: string,
  inspection: Inspection,
): Promise<string | undefined> {
  const { discovery, parts, staying, signal } = inspection;
  const restored = staying.filter(({ namespace }) => namespace === name);
  if (restored.length > 0) return holds(restored);
  if (systemNamespaces.has(name)) return "the cluster itself needs this namespace";
  const { all, staleGroups } = await discovery.refresh(signal);
  const [stale] = staleGroups;
  if (stale !== undefined) return `it may still hold objects: ${staleGroupReason(stale)}`;
  const kinds = all.filter(
    ({ kind, isNamespaced, verbs }) =>
      isNamespaced && kind !== "Event" && verbs.includes("list") && verbs.includes("delete"),
  );
  const lists = await Promise.all(kinds.map((kind) => list(kind, parts.prefix + name, inspection)));
  const objects = lists.flat().filter((object) => !isAutomatic(object, inspection));
  const lost = objectsAtRisk(objects, kinds, inspection);
  return lost.length > 0 ? holds(lost) : undefined;
}

/**
 * Undefined if the definition is safe to delete.
 * @throws BackendError if its objects cannot be listed.
 */
export async function reasonToKeepDefinition(
  name: string,
  inspection: Inspection,
): Promise<string | undefined> {
  const { parts, staying, signal } = inspection;
  const path = `${definitionsPath}/${encodeURIComponent(parts.prefix + name)}`;
  const object = dataOf(await parts.client.send({ path, signal })) as KubeObject | undefined;
  if (object === undefined) return undefined;
  const kind = definitionOf(object);
  const restored = staying.filter((ref) => ref.kind === kind.kind);
  if (restored.length > 0) return holds(restored);
  if (kind.versions.length === 0)
    return "it may still hold objects, which cannot be listed because it serves no version";
  const lost = objectsAtRisk(await list(kind, undefined, inspection), [], inspection);
  return lost.length > 0 ? holds(lost) : undefined;
}

async function list(
  kind: Pick<ServedKind, "kind" | "group" | "plural" | "versions">,
  namespace: string | undefined,
  { parts, signal }: Inspection,
): Promise<Listed[]> {
  const path = collectionPath(kind, namespace);
  const result = await listObjects(parts.client, { path, metadataOnly: true, signal });
  if ("error" in result) throw result.error;
  return result.items.map((object) => ({
    ref: referenceOf(object, kind, parts.prefix),
    metadata: object.metadata,
  }));
}

/** Whether the cluster made the object by itself, and has no use for it after the restore. */
function isAutomatic({ ref, metadata }: Listed, { parts, leaving }: Inspection): boolean {
  // Another store's object is never automatic, whatever its name.
  if (metadata.annotations?.[envelopeKey] !== undefined) return false;
  if (automaticObjects.has(`${ref.kind}/${ref.name}`)) return true;
  // The Endpoints of a Service have its name and its labels, but no owner reference.
  return (
    ref.kind === "Endpoints" &&
    metadata.labels?.[storeLabel] === parts.store &&
    leaving.has(referenceKey({ ...ref, kind: "Service" }))
  );
}

/**
 * The objects that would survive the restore's other removals and the garbage collection that
 * follows.
 *
 * @param listedKinds The kinds of which `objects` has every instance. An owner of such a kind that
 *   is not there is gone.
 */
function objectsAtRisk(
  objects: readonly Listed[],
  listedKinds: readonly ServedKind[],
  { leaving }: Inspection,
): ResourceRef[] {
  const kinds = new Set(listedKinds.map(({ kind }) => kind));
  const surviving = new Map<string, Listed>();
  for (const object of objects) {
    if (!leaving.has(referenceKey(object.ref))) surviving.set(referenceKey(object.ref), object);
  }
  const isGone = (owner: ResourceRef): boolean => {
    if (leaving.has(referenceKey(owner))) return true;
    const isListed = owner.namespace !== undefined && kinds.has(owner.kind);
    return (
      isListed &&
      !surviving.has(referenceKey(owner)) &&
      !automaticObjects.has(`${owner.kind}/${owner.name}`)
    );
  };
  let sizeBefore: number;
  do {
    sizeBefore = surviving.size;
    for (const [key, { ref, metadata }] of surviving) {
      const owners = (metadata.ownerReferences ?? []).map(ownerNameOf);
      if (owners.length > 0 && owners.every((owner) => placesOf(owner, ref).some(isGone)))
        surviving.delete(key);
    }
  } while (surviving.size < sizeBefore);
  return [...surviving.values()].map(({ ref }) => ref);
}

function holds(refs: readonly ResourceRef[]): string {
  const named = refs.slice(0, 3).map(formatReference).join(", ");
  return `it still holds ${named}${refs.length > 3 ? ` and ${refs.length - 3} more` : ""}`;
}
