/** Checks Services and Ingresses. */

import type { InvalidField } from "../http/api-error.ts";
import { plainText } from "../values/json.ts";
import { at, listAt, numberAt, textAt } from "../values/read.ts";
import { checkPort } from "./pod-spec.ts";
import { type Check, checkOneOf, invalidValue, required, unsupported } from "./problems.ts";

export const checkService: Check = (service, before) => {
  const address = textAt(service, "spec", "clusterIP");
  const old = textAt(before, "spec", "clusterIP");
  const ports = listAt(service, "spec", "ports");
  const type = at(service, "spec", "type");
  const types = ["ClusterIP", "ExternalName", "LoadBalancer", "NodePort"];
  const needsPorts = type !== "ExternalName" && at(service, "spec", "clusterIP") !== "None";
  return [
    ...(address === undefined || old === undefined || address === old
      ? []
      : [invalidValue("spec.clusterIPs[0]", [address], "may not change once set")]),
    ...(ports.length === 0 && needsPorts ? [required("spec.ports")] : []),
    ...ports.flatMap((port, index) => [
      ...(ports.length > 1 && textAt(port, "name") === undefined
        ? [required(`spec.ports[${index}].name`)]
        : []),
      ...checkPort(`spec.ports[${index}].port`, at(port, "port")),
      ...checkOneOf(`spec.ports[${index}].protocol`, at(port, "protocol"), ["SCTP", "TCP", "UDP"]),
      ...checkNodePort(`spec.ports[${index}].nodePort`, numberAt(port, "nodePort")),
    ]),
    ...(types.includes(plainText(type)) ? [] : [unsupported("spec.type", type ?? "", types)]),
    ...(type === "ExternalName" && textAt(service, "spec", "externalName") === undefined
      ? [required("spec.externalName")]
      : []),
  ];
};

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
