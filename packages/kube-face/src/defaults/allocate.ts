/** Makes up cluster IPs and node ports for Services. Nothing listens there, but controllers and tables expect them. */

import { createHash } from "node:crypto";
import { isObject, type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";

/** Adds a cluster IP and node ports. They are derived from the Service's name, so they need not be stored. */
export function allocate(service: JsonObject): JsonObject {
  const spec = objectAt(service, "spec");
  const { type } = spec;
  if (type === "ExternalName" || typeof type !== "string") return service;
  const key = `${plainText(at(service, "metadata", "namespace"))}/${plainText(at(service, "metadata", "name"))}`;
  const clusterIP = spec["clusterIP"] ?? clusterAddress(key);
  const needsPorts = type === "NodePort" || type === "LoadBalancer";
  const ports = listAt(spec, "ports").map((port) =>
    needsPorts && isObject(port)
      ? { nodePort: nodePort(`${key}/${plainText(port["port"])}`), ...port }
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

function hashOf(text: string): number {
  return createHash("sha256").update(text).digest().readUInt32BE();
}

/** An address in 10.96.0.0/12, the usual service range. */
function clusterAddress(key: string): string {
  const number = hashOf(key);
  const second = 96 + (number % 16);
  const third = (number >> 4) & 255;
  const fourth = (number >> 12) & 255;
  return `10.${second}.${third}.${1 + (fourth % 254)}`;
}

/** From 30000 to 32767. */
function nodePort(key: string): number {
  return 30_000 + (hashOf(key) % 2_768);
}

/** A Service keeps its cluster IP when it is replaced by a manifest that has none. */
export function keepAddress(service: JsonObject, before: JsonObject | undefined): JsonObject {
  const spec = objectAt(service, "spec");
  const clusterIP = at(before, "spec", "clusterIP");
  if (
    clusterIP === undefined ||
    textAt(spec, "clusterIP") !== undefined ||
    spec["type"] === "ExternalName"
  )
    return service;
  return { ...service, spec: { ...spec, clusterIP } };
}
