/** The addresses and ports that a cluster gives to Services. Nothing answers there: they are what controllers and tables expect. */

import { createHash } from "node:crypto";
import { isObject, type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";

/** The Service with a cluster address and node ports that follow from its name, so that they need not be kept. */
export function allocate(service: JsonObject): JsonObject {
  const spec = objectAt(service, "spec");
  const { type } = spec;
  if (type === "ExternalName" || typeof type !== "string") return service;
  const place = `${plainText(at(service, "metadata", "namespace"))}/${plainText(at(service, "metadata", "name"))}`;
  const clusterIP = spec["clusterIP"] ?? clusterAddress(place);
  const needsPorts = type === "NodePort" || type === "LoadBalancer";
  const ports = listAt(spec, "ports").map((port) =>
    needsPorts && isObject(port)
      ? { nodePort: nodePort(`${place}/${plainText(port["port"])}`), ...port }
      : port,
  );
  const addresses = { clusterIP, clusterIPs: [clusterIP] };
  return {
    ...service,
    spec: { ...addresses, ...spec, ...(ports.length === 0 ? {} : { ports }) },
  };
}

function hashOf(text: string): number {
  return createHash("sha256").update(text).digest().readUInt32BE();
}

/** In 10.96.0.0/12, where clusters have them by default. */
function clusterAddress(place: string): string {
  const number = hashOf(place);
  const [second, third, fourth] = [96 + (number % 16), (number >> 4) & 255, (number >> 12) & 255];
  return `10.${second}.${third}.${1 + (fourth % 254)}`;
}

/** From 30000 to 32767. */
function nodePort(place: string): number {
  return 30_000 + (hashOf(place) % 2_768);
}

/** A Service that is replaced by a manifest without an address keeps the one that it has. */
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
