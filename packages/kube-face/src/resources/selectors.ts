/** Label and field selectors of list, watch and delete requests. */

import { type LabelSelector, parseLabelSelector } from "@engenho/sdk";
import { badRequest } from "../http/api-error.ts";
import type { Kind } from "../kinds/kind.ts";
import { type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, textAt } from "../values/read.ts";

export type Selects = (object: JsonObject) => boolean;

/** Returns undefined if the query has no selector. @throws ApiError If a selector is malformed. */
export function selectorOf(kind: Kind, query: URLSearchParams): Selects | undefined {
  const terms = (query.get("fieldSelector") ?? "")
    .split(",")
    .map((term) => term.trim())
    .filter((term) => term !== "")
    .map((term) => fieldTerm(kind, term));
  const labels = query.get("labelSelector") ?? "";
  if (labels !== "") terms.push(labelTerms(labels));
  return terms.length === 0 ? undefined : (object) => terms.every((term) => term(object));
}

function labelTerms(text: string): Selects {
  let matches: LabelSelector;
  try {
    matches = parseLabelSelector(text);
  } catch (error) {
    throw badRequest(`unable to parse requirement: ${(error as Error).message}`);
  }
  return (object) =>
    matches((key) => {
      const value = at(object, "metadata", "labels", key);
      return typeof value === "string" ? value : undefined;
    });
}

const involved = ["kind", "namespace", "name", "uid", "apiVersion", "resourceVersion", "fieldPath"];

/** The fields that kube-apiserver can select by, in addition to name and namespace. */
const selectable: Readonly<Record<string, readonly string[]>> = {
  Pod: [
    "spec.nodeName",
    "spec.restartPolicy",
    "spec.schedulerName",
    "spec.serviceAccountName",
    "spec.hostNetwork",
    "status.phase",
    "status.podIP",
    "status.nominatedNodeName",
  ],
  Event: [
    ...involved.flatMap((name) => [`involvedObject.${name}`, `regarding.${name}`]),
    "reason",
    "reportingComponent",
    "reportingController",
    "source",
    "type",
  ],
  Secret: ["type"],
  Service: ["spec.clusterIP", "spec.type"],
  Namespace: ["status.phase"],
  Node: ["spec.unschedulable"],
  ReplicaSet: ["status.replicas"],
  ReplicationController: ["status.replicas"],
  Job: ["status.successful"],
  CertificateSigningRequest: ["spec.signerName"],
  ResourceSlice: ["spec.nodeName", "spec.driver"],
};
const aliases = new Map([
  ["status.successful", "status.succeeded"],
  ["source", "source.component"],
]);
const unsetValues = new Map([
  ["status.successful", "0"],
  ["spec.unschedulable", "false"],
  ["spec.hostNetwork", "false"],
]);

/** Refuses unknown fields: a typo would otherwise select nothing, or everything with `!=`. */
function checkSelectable(kind: Kind, path: string): void {
  const own =
    kind.custom === undefined
      ? selectable[kind.kind]
      : listAt(kind.custom, "selectableFields").map((one) => textAt(one, "jsonPath")?.slice(1));
  if (["metadata.name", "metadata.namespace", ...(own ?? [])].includes(path)) return;
  throw badRequest(
    own === undefined
      ? `"${path}" is not a known field selector: only "metadata.name", "metadata.namespace"`
      : `field label not supported: ${path}`,
  );
}

/** `metadata.name=web`, `status.phase!=Running` */
function fieldTerm(kind: Kind, term: string): Selects {
  const [, path, not, wanted = ""] = /^([\w.-]+)(!?)==?(.*)$/.exec(term) ?? [];
  if (path === undefined) throw badRequest(`invalid selector: '${term}'; can't understand it`);
  checkSelectable(kind, path);
  const steps = (aliases.get(path) ?? path).split(".");
  const unset = unsetValues.get(path) ?? "";
  return (object) => {
    const value = at(object, ...steps);
    return (plainText(value ?? unset) === wanted) !== (not === "!");
  };
}
