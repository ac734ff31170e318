/** Selects objects by labels and fields, as `-l` and `--field-selector` of kubectl say it. */

import { badRequest } from "../http/api-error.ts";
import type { Kind } from "../kinds/kind.ts";
import { type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";

export type Selects = (object: JsonObject) => boolean;

/** @throws ApiError For a selector that is none. */
export function selectorOf(kind: Kind, query: URLSearchParams): Selects {
  const terms = [
    ...split(query.get("fieldSelector"), /,/).map((term) => fieldTerm(kind, term)),
    ...split(query.get("labelSelector"), /,(?![^(]*\))/).map(labelTerm),
  ];
  return (object) => terms.every((term) => term(object));
}

function split(text: string | null, separator: RegExp): readonly string[] {
  return (text ?? "")
    .split(separator)
    .map((term) => term.trim())
    .filter((term) => term !== "");
}

const involved = "kind namespace name uid apiVersion resourceVersion fieldPath".split(" ");

/** The fields that a server selects by, beside name and namespace. */
const selectable: Readonly<Record<string, readonly string[]>> = {
  Pod: [
    ..."spec.nodeName spec.restartPolicy spec.schedulerName spec.serviceAccountName".split(" "),
    ..."spec.hostNetwork status.phase status.podIP status.nominatedNodeName".split(" "),
  ],
  Event: [
    ...involved.flatMap((name) => [`involvedObject.${name}`, `regarding.${name}`]),
    ..."reason reportingComponent reportingController source type".split(" "),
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

/** A mistyped field would select nothing, or with `!=` everything. */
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

/** `app=web`, `app!=web`, `app in (web, api)`, `app`, `!app` */
function labelTerm(term: string): Selects {
  const labelsOf = (object: JsonObject): JsonObject => objectAt(object, "metadata", "labels");
  const [, setKey = "", operator, list = ""] = /^(\S+) +(in|notin) *\(([^)]*)\)$/.exec(term) ?? [];
  if (operator !== undefined) {
    const values = new Set(list.split(",").map((value) => value.trim()));
    return (object) => {
      const value = labelsOf(object)[setKey];
      return (typeof value === "string" && values.has(value)) === (operator === "in");
    };
  }
  const [, key, not, wanted] = /^([^\s=!]+) *(!?)==? *(\S*)$/.exec(term) ?? [];
  if (key !== undefined) {
    return (object) => (labelsOf(object)[key] === wanted) !== (not === "!");
  }
  const [, absent, name] = /^(!?) *([^\s=!()]+)$/.exec(term) ?? [];
  if (name === undefined) throw badRequest(`unable to parse requirement: ${term}`);
  return (object) => Object.hasOwn(labelsOf(object), name) !== (absent === "!");
}
