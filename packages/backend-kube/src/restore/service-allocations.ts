/**
 * A node port or cluster IP belongs to one Service. A restore removes nothing until it has written
 * everything, so it cannot take one from a Service that it removes.
 */

import { BackendError, formatReference, referenceKey, type ResourceRef } from "@engenho/sdk";
import { listObjects } from "../api/list-objects.ts";
import { collectionPath } from "../api/served-kinds.ts";
import { type KubeObject, referenceOf } from "../objects/kube-object.ts";
import type { Source } from "../source.ts";
import type { StoreParts } from "../store-parts.ts";
import { writeAfter } from "./restore-order.ts";
import { oncePerRestore, type RestoredEntry, restoredSpecs, specOf } from "./restored-entries.ts";

interface ServiceSpec {
  readonly type?: string;
  readonly clusterIP?: string;
  readonly clusterIPs?: readonly string[] | null;
  readonly healthCheckNodePort?: number;
  readonly ports?: readonly ({ readonly nodePort?: number } | null)[] | null;
}

/** `node port 30080` or `cluster IP 10.0.0.7`. */
type Allocation = string;

/** The Services that have or want each allocation. */
interface Allocations {
  readonly holders: ReadonlyMap<Allocation, ResourceRef>;
  readonly wantedBy: ReadonlyMap<Allocation, readonly ResourceRef[]>;
  /** The snapshot's Services, by key. */
  readonly restored: ReadonlyMap<string, ServiceSpec>;
}

/**
 * Orders a Service after those of the snapshot that give up what it needs.
 *
 * @throws BackendError `conflict` that names the Service which is in the way.
 */
export async function checkAllocations(
  restored: RestoredEntry,
  parts: StoreParts,
): Promise<"free" | "after another"> {
  const { entry, manifest, snapshot, source } = restored;
  const wanted = allocationsOf(specOf(manifest));
  if (wanted.length === 0) return "free";
  const allocations = await oncePerRestore(snapshot, "allocations", () =>
    readAllocations(restored, parts),
  );
  const isOther = (ref: ResourceRef): boolean => referenceKey(ref) !== referenceKey(entry.ref);
  let result: "free" | "after another" = "free";
  for (const allocation of wanted) {
    const rival = allocations.wantedBy.get(allocation)?.find(isOther);
    if (rival !== undefined)
      throw conflict(allocation, rival, "in the snapshot too; change one of them in the source");
    const holder = allocations.holders.get(allocation);
    if (holder === undefined || !isOther(holder)) continue;
    const next = allocations.restored.get(referenceKey(holder));
    if (next === undefined && source.known(holder) === undefined)
      throw conflict(allocation, holder, "outside this store; change one of them");
    if (next === undefined)
      throw conflict(allocation, holder, "until the restore removes it last; delete it first");
    if (mayKeep(next, allocation) || waitsFor(holder, entry.ref, allocations))
      throw conflict(
        allocation,
        holder,
        "now; delete that first, and the restore creates it again",
      );
    writeAfter(snapshot, entry.ref, holder);
    result = "after another";
  }
  return result;
}

function conflict(allocation: Allocation, holder: ResourceRef, detail: string): BackendError {
  const reason = `the ${allocation} belongs to ${formatReference(holder)} ${detail}`;
  return new BackendError("conflict", reason, { outcome: "none", retryable: false });
}

/** All Services, or those in the store's namespaces. The dry run then finds the others. */
async function listServices(
  source: Source,
  { client, prefix, namespaces, defaultNamespace }: StoreParts,
): Promise<readonly KubeObject[]> {
  const listIn = (namespace: string | undefined): ReturnType<typeof listObjects> =>
    listObjects(client, { path: collectionPath(source.kind, namespace), metadataOnly: false });
  const all = await listIn(undefined);
  if (!("error" in all)) return all.items;
  if (all.status !== 403) throw all.error;
  const own = (namespaces ?? [defaultNamespace]).map((namespace) => listIn(prefix + namespace));
  return (await Promise.all(own)).flatMap((list) => {
    if (!("error" in list)) return list.items;
    if (list.status === 403) return [];
    throw list.error;
  });
}

async function readAllocations(
  { snapshot, source }: RestoredEntry,
  parts: StoreParts,
): Promise<Allocations> {
  const holders = new Map<Allocation, ResourceRef>();
  for (const service of await listServices(source, parts)) {
    for (const allocation of allocationsOf(service["spec"] as ServiceSpec))
      holders.set(allocation, referenceOf(service, source.kind, parts.prefix));
  }
  const services = restoredSpecs(snapshot, "Service");
  const wantedBy = new Map<Allocation, ResourceRef[]>();
  for (const { ref, spec } of services) {
    for (const allocation of allocationsOf(spec)) wantedBy.getOrInsert(allocation, []).push(ref);
  }
  const restored = new Map(services.map(({ ref, spec }) => [referenceKey(ref), spec]));
  return { holders, wantedBy, restored };
}

function allocationsOf(spec: ServiceSpec): Allocation[] {
  const ports = [...listOf(spec.ports).map((port) => port?.nodePort), spec.healthCheckNodePort];
  const addresses = [spec.clusterIP, ...listOf(spec.clusterIPs)];
  return [
    ...new Set([
      ...ports.filter(Boolean).map((port) => `node port ${port}`),
      ...addresses.filter((ip) => ip && ip !== "None").map((ip) => `cluster IP ${ip}`),
    ]),
  ];
}

/**
 * The server keeps what it has allocated to a Service if the new manifest leaves the value open.
 */
function mayKeep({ type, ports }: ServiceSpec, allocation: Allocation): boolean {
  if (allocation.startsWith("cluster IP")) return type !== "ExternalName";
  const hasNodePorts = type === "NodePort" || type === "LoadBalancer";
  return hasNodePorts && listOf(ports).some((port) => !port?.nodePort);
}

/**
 * Whether a Service needs, directly or through others, what `last` holds, as in a swap of ports.
 */
function waitsFor(first: ResourceRef, last: ResourceRef, allocations: Allocations): boolean {
  const chain = new Set([referenceKey(first)]);
  for (const key of chain) {
    for (const allocation of allocationsOf(allocations.restored.get(key) ?? {})) {
      const holder = allocations.holders.get(allocation);
      if (holder !== undefined) chain.add(referenceKey(holder));
    }
  }
  return chain.has(referenceKey(last));
}

function listOf<Item>(value: readonly Item[] | null | undefined): readonly Item[] {
  return Array.isArray(value) ? value : [];
}
