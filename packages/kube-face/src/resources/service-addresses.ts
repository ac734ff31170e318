/**
 * Gives a Service a cluster IP and node ports that no other has, and keeps them through its
 * updates.
 */

import { randomInt } from "node:crypto";
import { derivedClusterIp, derivedNodePort } from "@engenho/sdk/internal";
import { allocatesNodePorts, mayHaveNodePorts } from "../defaults/allocate.ts";
import { ApiError, type InvalidField } from "../http/api-error.ts";
import { invalidValue, type Problems } from "../validation/problems.ts";
import { isObject, isSame, type Json, type JsonObject, omit, plainText } from "../values/json.ts";
import { at, listAt, numberAt, objectAt, textAt } from "../values/read.ts";

const firstNodePort = 30_000;
const nodePortCount = 2_768;

export interface ServiceWrite {
  /** `namespace/name` */
  readonly key: string;
  /** The spec that the client wants. */
  readonly wanted: JsonObject;
  /** The spec that clients saw before. Empty for a new Service. */
  readonly shown: JsonObject;
  /** Whether another Service has one of {@link addressClaims}. */
  readonly isTaken: (claim: string) => boolean;
}

function needsHealthCheck(spec: JsonObject): boolean {
  return spec["type"] === "LoadBalancer" && spec["externalTrafficPolicy"] === "Local";
}

const hasAddress = (spec: JsonObject): boolean => spec["type"] !== "ExternalName";
const isLoadBalancer = (spec: JsonObject): boolean => spec["type"] === "LoadBalancer";

/**
 * The fields that only some Services have. A change of type drops them, unless it also changes
 * them.
 */
const dependentFields: Readonly<Record<string, (spec: JsonObject) => boolean>> = {
  allocateLoadBalancerNodePorts: isLoadBalancer,
  clusterIP: hasAddress,
  clusterIPs: hasAddress,
  externalTrafficPolicy: (spec) => mayHaveNodePorts(spec) || listAt(spec, "externalIPs").length > 0,
  healthCheckNodePort: needsHealthCheck,
  internalTrafficPolicy: hasAddress,
  ipFamilies: hasAddress,
  ipFamilyPolicy: hasAddress,
  loadBalancerClass: isLoadBalancer,
};

function nodePortsOf(spec: Json | undefined): readonly number[] {
  const ports = listAt(spec, "ports").map((port) => numberAt(port, "nodePort"));
  return [...ports, numberAt(spec, "healthCheckNodePort")].filter((port) => port !== 0);
}

function addressesOf(spec: Json | undefined): readonly string[] {
  const addresses = new Set([at(spec, "clusterIP"), ...listAt(spec, "clusterIPs")].map(plainText));
  return [...addresses].filter((address) => /[.:]/.test(address));
}

/** The addresses and node ports that a Service holds. @param service As clients see it. */
export function addressClaims(service: JsonObject): readonly string[] {
  return [...addressesOf(service["spec"]), ...nodePortsOf(service["spec"]).map(String)];
}

/**
 * Stores each address and node port that differs from the one that would be derived on read.
 *
 * @throws ApiError If all node ports are taken.
 */
export function withAddresses(stored: JsonObject, write: ServiceWrite): JsonObject {
  const { key, wanted, shown, isTaken } = write;
  const obsolete = Object.entries(dependentFields)
    .filter(
      ([name, applies]) => applies(shown) && !applies(wanted) && isSame(wanted[name], shown[name]),
    )
    .map(([name]) => name);
  const spec = omit(objectAt(stored, "spec"), ...obsolete);

  if (hasAddress(wanted)) {
    const asked = textAt(wanted, "clusterIP") ?? listAt(wanted, "clusterIPs")[0];
    const address = asked ?? shown["clusterIP"] ?? freeAddress(key, isTaken);
    if (address !== derivedClusterIp(key)) spec["clusterIP"] = address;
  }
  const nodePorts = new NodePorts(write);
  if (spec["ports"] !== undefined) {
    const wantedPorts = listAt(wanted, "ports");
    spec["ports"] = listAt(spec, "ports").map((port, index) =>
      isObject(port) ? nodePorts.assign(port, wantedPorts[index]) : port,
    );
  }
  if (needsHealthCheck(wanted)) {
    spec["healthCheckNodePort"] =
      numberAt(wanted, "healthCheckNodePort") ||
      numberAt(shown, "healthCheckNodePort") ||
      nodePorts.allocate(derivedNodePort(`${key}/health`));
  }
  return { ...stored, spec };
}

function freeAddress(key: string, isTaken: ServiceWrite["isTaken"]): string {
  let address = derivedClusterIp(key);
  for (let round = 1; isTaken(address); round++) address = derivedClusterIp(`${key}#${round}`);
  return address;
}

/** Assigns the node ports of one Service. */
class NodePorts {
  readonly #write: ServiceWrite;
  readonly #asked: ReadonlySet<number>;
  /** The node ports that the Service has or had, which a new port must not get. */
  readonly #own: Set<number>;
  /** Ports with the same number, such as 53 over TCP and UDP, share a node port. */
  readonly #byPort = new Map<number, number>();

  constructor(write: ServiceWrite) {
    this.#write = write;
    this.#asked = new Set(nodePortsOf(write.wanted));
    this.#own = new Set([...this.#asked, ...nodePortsOf(write.shown)]);
  }

  /** @param wantedPort The same port as the client sent it. */
  assign(port: JsonObject, wantedPort: Json | undefined): JsonObject {
    const { key, wanted, shown } = this.#write;
    const asked = numberAt(wantedPort, "nodePort");
    if (!mayHaveNodePorts(wanted)) {
      const isObsolete = mayHaveNodePorts(shown) && nodePortsOf(shown).includes(asked);
      return isObsolete ? omit(port, "nodePort") : port;
    }
    if (asked === 0 && !allocatesNodePorts(wanted)) return { ...port, nodePort: 0 };
    const number = numberAt(wantedPort, "port");
    const derived = derivedNodePort(`${key}/${number}`);
    const nodePort =
      asked || this.#previous(wantedPort) || this.#byPort.get(number) || this.allocate(derived);
    this.#byPort.set(number, nodePort);
    return nodePort === derived ? port : { ...port, nodePort };
  }

  /** The search starts anywhere, so that concurrent requests seldom choose the same port. */
  allocate(preferred: number): number {
    const start = randomInt(nodePortCount);
    for (let tried = 0, port = preferred; tried <= nodePortCount; tried++) {
      if (!this.#own.has(port) && !this.#write.isTaken(String(port))) {
        this.#own.add(port);
        return port;
      }
      port = firstNodePort + ((start + tried) % nodePortCount);
    }
    const message = "Internal error occurred: failed to allocate a nodePort: range is full";
    throw new ApiError(500, "InternalError", message);
  }

  /**
   * As in Kubernetes, a port is recognized by its name. Returns 0 if it had no node port, or must
   * give it up.
   */
  #previous(port: Json | undefined): number {
    const before = listAt(this.#write.shown, "ports").find(
      (one) => textAt(one, "name") === textAt(port, "name"),
    );
    const nodePort = numberAt(before, "nodePort");
    return this.#asked.has(nodePort) ? 0 : nodePort;
  }
}

/**
 * @param service As clients will see it.
 * @param isRefused Whether a claim is new to this Service, and another has it.
 */
export function* checkAddresses(
  service: JsonObject,
  isRefused: (claim: string) => boolean,
): Problems {
  const spec = objectAt(service, "spec");
  const addresses = addressesOf(spec);
  for (const address of addresses.filter(isRefused)) {
    const detail = `failed to allocate IP ${address}: provided IP is already allocated`;
    yield invalidValue("spec.clusterIPs", addresses, detail);
  }
  const check = (field: string, port: number): readonly InvalidField[] =>
    isRefused(String(port))
      ? [invalidValue(field, port, "provided port is already allocated")]
      : [];
  for (const [index, port] of listAt(spec, "ports").entries()) {
    yield* check(`spec.ports[${index}].nodePort`, numberAt(port, "nodePort"));
  }
  yield* check("spec.healthCheckNodePort", numberAt(spec, "healthCheckNodePort"));
}
