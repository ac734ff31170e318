/**
 * Makes up cluster IPs and node ports for Services. Nothing listens there, but controllers and
 * tables expect them.
 */

import { derivedClusterIp, derivedNodePort } from "@engenho/sdk/internal";
import { isObject, type Json, type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, objectAt } from "../values/read.ts";

/**
 * Adds the cluster IP and the node ports that are derived from the Service's name. A write stores
 * others if those are taken, so most manifests stay free of them and fit any cluster.
 *
 * @param stored The Service before its empty fields were dropped.
 */
export function allocate(service: JsonObject, stored: JsonObject): JsonObject {
  const spec = objectAt(service, "spec");
  const { type } = spec;
  if (type === "ExternalName" || typeof type !== "string") return service;
  const key = `${plainText(at(service, "metadata", "namespace"))}/${plainText(at(service, "metadata", "name"))}`;
  const clusterIP = spec["clusterIP"] ?? derivedClusterIp(key);
  // Earlier releases showed node ports despite `allocateLoadBalancerNodePorts: false`, and such a
  // Service keeps them. So a port without one is stored with 0.
  const hasNone = (index: number): boolean =>
    !allocatesNodePorts(spec) && at(listAt(stored, "spec", "ports")[index], "nodePort") === 0;
  const ports = listAt(spec, "ports").map((port, index) =>
    mayHaveNodePorts(spec) && isObject(port) && !hasNone(index)
      ? { nodePort: derivedNodePort(`${key}/${plainText(port["port"])}`), ...port }
      : port,
  );
  const addresses = {
    clusterIP,
    clusterIPs: [clusterIP],
    ipFamilies: ["IPv4"],
    ipFamilyPolicy: "SingleStack",
  };
  return {
    ...service,
    spec: { ...addresses, ...spec, ...(ports.length === 0 ? {} : { ports }) },
  };
}

export function mayHaveNodePorts(spec: Json | undefined): boolean {
  return at(spec, "type") === "NodePort" || at(spec, "type") === "LoadBalancer";
}

export function allocatesNodePorts(spec: Json | undefined): boolean {
  const isDeclined =
    at(spec, "type") === "LoadBalancer" && at(spec, "allocateLoadBalancerNodePorts") === false;
  return mayHaveNodePorts(spec) && !isDeclined;
}
