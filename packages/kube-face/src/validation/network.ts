/** Checks Services and Ingresses. */

import { isIP } from "node:net";
import type { InvalidField } from "../http/api-error.ts";
import { type Json, type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, numberAt, objectAt, textAt } from "../values/read.ts";
import { checkLabels, checkText, dnsLabel } from "./names.ts";
import { checkPort, checkPortReference, checkProtocol } from "./ports.ts";
import {
  type Check,
  checkOneOf,
  checkUnique,
  duplicate,
  forbiddenField,
  invalidValue,
  required,
  type Problems,
} from "./problems.ts";

export const checkService: Check = (service, before) => {
  const spec = objectAt(service, "spec");
  const type = spec["type"] ?? "";
  return [
    ...checkAddress(spec, textAt(before, "spec", "clusterIP")),
    ...checkServicePorts(spec),
    ...checkUnusedNodePorts(spec),
    ...checkNodePort("spec.healthCheckNodePort", numberAt(spec, "healthCheckNodePort")),
    ...checkLabels(spec["selector"], "spec.selector"),
    ...checkOneOf("spec.type", type, ["ClusterIP", "ExternalName", "LoadBalancer", "NodePort"]),
    ...(type === "ExternalName" && textAt(spec, "externalName") === undefined
      ? [required("spec.externalName")]
      : []),
  ];
};

function* checkAddress(spec: JsonObject, previous: string | undefined): Problems {
  const field = "spec.clusterIPs[0]";
  const address = textAt(spec, "clusterIP");
  const { type } = spec;
  if (address === undefined) return;
  if (previous !== undefined && address !== previous) {
    yield invalidValue(field, [address], "may not change once set");
  } else if (address !== "None" && isIP(address) === 0) {
    yield invalidValue(field, address, "must be a valid IP address");
  } else if (address === "None" && (type === "NodePort" || type === "LoadBalancer")) {
    yield invalidValue(field, address, `may not be set to 'None' for ${type} services`);
  }
}

function* checkServicePorts(spec: JsonObject): Problems {
  const ports = listAt(spec, "ports");
  const needsPorts = spec["type"] !== "ExternalName" && spec["clusterIP"] !== "None";
  if (ports.length === 0 && needsPorts) yield required("spec.ports");
  yield* checkUnique(ports, "spec.ports", "name");
  const seen = new Set<string>();
  for (const [index, port] of ports.entries()) {
    const path = `spec.ports[${index}]`;
    const name = textAt(port, "name");
    if (name !== undefined) yield* checkText(`${path}.name`, name, dnsLabel);
    else if (ports.length > 1) yield required(`${path}.name`);
    yield* checkServicePort(port, path);
    const id = `${plainText(at(port, "port"))}/${plainText(at(port, "protocol"))}`;
    if (seen.has(id)) yield duplicate(path, id);
    seen.add(id);
    const nodePort = numberAt(port, "nodePort");
    const nodeId = `node ${nodePort}/${plainText(at(port, "protocol"))}`;
    if (nodePort !== 0 && seen.has(nodeId)) yield duplicate(`${path}.nodePort`, nodePort);
    seen.add(nodeId);
  }
}

function* checkServicePort(port: Json, path: string): Problems {
  const target = at(port, "targetPort");
  yield* checkPort(`${path}.port`, at(port, "port"));
  yield* checkProtocol(`${path}.protocol`, at(port, "protocol"));
  if (target !== undefined && target !== "")
    yield* checkPortReference(`${path}.targetPort`, target);
  yield* checkNodePort(`${path}.nodePort`, numberAt(port, "nodePort"));
}

function* checkUnusedNodePorts(spec: JsonObject): Problems {
  if (spec["type"] !== "ClusterIP") return;
  for (const [index, port] of listAt(spec, "ports").entries()) {
    if (numberAt(port, "nodePort") === 0) continue;
    const detail = "may not be used when `type` is 'ClusterIP'";
    yield forbiddenField(`spec.ports[${index}].nodePort`, detail);
  }
}

function checkNodePort(field: string, port: number): readonly InvalidField[] {
  if (port === 0 || (port >= 30_000 && port <= 32_767)) return [];
  return [
    invalidValue(
      field,
      port,
      "provided port is not in the valid range. The range of valid ports is 30000-32767",
    ),
  ];
}

export const checkIngress: Check = (ingress) =>
  listAt(ingress, "spec", "rules").flatMap((rule, index) =>
    listAt(rule, "http", "paths").flatMap((path, number) => {
      const field = `spec.rules[${index}].http.paths[${number}].pathType`;
      const type = at(path, "pathType");
      if (type === undefined) return [required(field, "pathType must be specified")];
      return checkOneOf(field, type, ["Exact", "ImplementationSpecific", "Prefix"]);
    }),
  );
