/** Table columns for Services and other networking kinds. */

import { type Json, type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, textAt } from "../values/read.ts";
import {
  age,
  type Column,
  column,
  joined,
  labelsText,
  selectorText,
  valueAt,
  wide,
} from "./column.ts";

/** A cell lists at most this many addresses. */
const shownAddresses = 3;

function balancerAddresses(object: JsonObject): readonly string[] {
  return listAt(object, "status", "loadBalancer", "ingress").flatMap(
    (one) => textAt(one, "ip") ?? textAt(one, "hostname") ?? [],
  );
}

function externalAddresses(service: JsonObject): string {
  const given = listAt(service, "spec", "externalIPs").map(plainText);
  switch (textAt(service, "spec", "type") ?? "") {
    case "ExternalName":
      return textAt(service, "spec", "externalName") ?? "<none>";
    case "LoadBalancer":
      return joined([...balancerAddresses(service), ...given], "<pending>");
    default:
      return joined(given);
  }
}

function portText(port: Json): string {
  const nodePort = at(port, "nodePort");
  const outside = nodePort === undefined ? "" : `:${plainText(nodePort)}`;
  return `${plainText(at(port, "port"))}${outside}/${textAt(port, "protocol") ?? "TCP"}`;
}

function someOf(texts: readonly string[]): string {
  const more = texts.length - shownAddresses;
  const shown = texts.slice(0, shownAddresses);
  return more > 0 ? `${joined(shown)} + ${more} more...` : joined(shown);
}

function endpointsText(object: JsonObject): string {
  const all = listAt(object, "subsets").flatMap((subset) => {
    const addresses = listAt(subset, "addresses").map((one) => textAt(one, "ip") ?? "");
    const ports = listAt(subset, "ports").map((one) => plainText(at(one, "port")));
    if (ports.length === 0) return addresses;
    return ports.flatMap((port) =>
      addresses.map((ip) => (ip.includes(":") ? `[${ip}]:${port}` : `${ip}:${port}`)),
    );
  });
  return someOf(all);
}

export const networkColumns: Readonly<Record<string, readonly Column[]>> = {
  Service: [
    column("Type", valueAt("spec", "type")()),
    column("Cluster-IP", valueAt("spec", "clusterIP")("<none>")),
    column("External-IP", externalAddresses),
    column("Port(s)", (object) => joined(listAt(object, "spec", "ports").map(portText))),
    age,
    wide("Selector", (object) => labelsText(at(object, "spec", "selector"))),
  ],
  Endpoints: [column("Endpoints", endpointsText), age],
  EndpointSlice: [
    column("AddressType", valueAt("addressType")()),
    column("Ports", (object) =>
      someOf(listAt(object, "ports").map((one) => plainText(at(one, "port") ?? "*"))).replace(
        "<none>",
        "<unset>",
      ),
    ),
    column("Endpoints", (object) =>
      someOf(
        listAt(object, "endpoints").flatMap((one) => listAt(one, "addresses").map(plainText)),
      ).replace("<none>", "<unset>"),
    ),
    age,
  ],
  Ingress: [
    column(
      "Class",
      (object) =>
        textAt(object, "spec", "ingressClassName") ??
        textAt(object, "metadata", "annotations", "kubernetes.io/ingress.class") ??
        "<none>",
    ),
    column("Hosts", (object) =>
      joined(
        listAt(object, "spec", "rules").flatMap((rule) => textAt(rule, "host") ?? []),
        "*",
      ),
    ),
    column("Address", (object) => joined(balancerAddresses(object), "")),
    column("Ports", (object) => (listAt(object, "spec", "tls").length > 0 ? "80, 443" : "80")),
    age,
  ],
  IngressClass: [
    column("Controller", valueAt("spec", "controller")()),
    column("Parameters", (object) => {
      const parameters = at(object, "spec", "parameters");
      if (parameters === undefined) return "<none>";
      const group = textAt(parameters, "apiGroup");
      const kind = `${textAt(parameters, "kind")}${group === undefined ? "" : `.${group}`}`;
      return `${kind}/${textAt(parameters, "name")}`;
    }),
    age,
  ],
  NetworkPolicy: [
    column("Pod-Selector", (object) => selectorText(at(object, "spec", "podSelector"))),
    age,
  ],
  ServiceCIDR: [
    column("CIDRs", (object) => joined(listAt(object, "spec", "cidrs").map(plainText))),
    age,
  ],
};
