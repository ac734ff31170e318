/** Finds the requests of one command whose result depends on which of them comes first. */

import { derivedClusterIp, derivedNodePort } from "@engenho/sdk/internal";
import type { ReadManifest } from "../files/read-files.ts";
import { definitionOf, isCustomGroup } from "./definitions.ts";
import type { Client, Kind, Query } from "./kind.ts";

/** What a request changes or takes. */
export interface Footprint {
  /** Two requests that have one of these in common keep their order. */
  readonly claims: readonly string[];
  /**
   * Set for a Service. One that names an address may want what any other Service takes or gives up,
   * so it keeps its place among all of them.
   */
  readonly addresses?: "named" | "allocated";
}

/** The manifest has not been validated, so any field may have another type. */
interface Manifest {
  readonly metadata?: { readonly uid?: unknown };
  readonly spec?: ServiceSpec;
}

interface ServiceSpec {
  readonly type?: unknown;
  readonly clusterIP?: unknown;
  readonly clusterIPs?: unknown;
  readonly healthCheckNodePort?: unknown;
  readonly ports?: unknown;
}

type ServicePort = { readonly port?: unknown; readonly nodePort?: unknown } | null | undefined;

/** A request without a footprint is related to all others. */
export function areRelated(a: Footprint | undefined, b: Footprint | undefined): boolean {
  if (a === undefined || b === undefined) return true;
  const areServices = a.addresses !== undefined && b.addresses !== undefined;
  if (areServices && (a.addresses === "named" || b.addresses === "named")) return true;
  return a.claims.some((claim) => b.claims.includes(claim));
}

/** For a read or a delete. Returns undefined if the request must run alone. */
export function footprintOfObject(client: Client, kind: Kind, query: Query): Footprint | undefined {
  if (!client.onlyKeepsData || kind.isSystemKind === true) return undefined;
  // Without the group, because two groups can serve the same objects, as they do with Events.
  return { claims: [`${kind.kind} ${keyOf(client, kind, query)}`] };
}

/** Returns undefined if the manifest must be applied alone. */
export function footprintOfApply(
  client: Client,
  kind: Kind,
  { ref, json = "{}" }: ReadManifest,
  namespace: string | undefined,
): Footprint | undefined {
  const query = { namespace, ...ref };
  const own = footprintOfObject(client, kind, query);
  if (own === undefined) return undefined;
  const { metadata, spec } = JSON.parse(json) as Manifest;
  const claims = [...own.claims];
  // Of two new objects with one uid, the first keeps it.
  if (typeof metadata?.uid === "string") claims.push(`uid ${metadata.uid}`);
  const defined = definitionOf(json);
  // Names are unique in a group. Kubernetes' own groups count as one.
  if (defined !== undefined)
    claims.push(`names ${isCustomGroup(defined.group) ? defined.group : ""}`);
  if (kind.group !== "" || kind.kind !== "Service") return { claims };
  const service = spec ?? {};
  return {
    claims: [...claims, ...preferredAddresses(keyOf(client, kind, query), service)],
    addresses: namesAddress(service) ? "named" : "allocated",
  };
}

function keyOf({ defaultNamespace }: Client, kind: Kind, { namespace, name }: Query): string {
  return `${kind.isNamespaced ? (namespace ?? defaultNamespace) : ""}/${name}`;
}

function portsOf({ ports }: ServiceSpec): readonly ServicePort[] {
  return Array.isArray(ports) ? ports : [];
}

function namesAddress(spec: ServiceSpec): boolean {
  const nodePorts = portsOf(spec).map((port) => port?.nodePort);
  const named = [spec.clusterIP, spec.clusterIPs, spec.healthCheckNodePort, ...nodePorts].flat();
  return named.some((address) => Boolean(address) && address !== "None");
}

/** What the API gives to a Service that names nothing, unless another Service has it. */
function preferredAddresses(key: string, spec: ServiceSpec): readonly string[] {
  const address = `address ${derivedClusterIp(key)}`;
  if (spec.type !== "NodePort" && spec.type !== "LoadBalancer") return [address];
  const ports = ["health", ...portsOf(spec).map((port) => String(port?.port))];
  return [address, ...ports.map((port) => `node port ${derivedNodePort(`${key}/${port}`)}`)];
}
