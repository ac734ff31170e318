/** Extracts the resource reference from a Kubernetes manifest. */

import { BackendError, type ResourceRef } from "../contract/index.ts";
import { checkReferenceField, printable } from "../reference/index.ts";
import { DecimalNumber, type ManifestValue } from "./manifest-value.ts";

/**
 * Builds a reference from `apiVersion`, `kind`, `metadata.name` and `metadata.namespace`. An empty
 * or null namespace means no namespace.
 *
 * For a third-party API group (one that contains a dot and does not end in `.k8s.io`), the group is
 * appended to the kind, so that two groups can define the same kind.
 *
 * @throws BackendError `invalid_manifest`, with `field` set if one field is the cause.
 *
 * @example
 * manifestReference(readJson(body));
 * // { kind: "Service.serving.knative.dev", name: "web", namespace: "shop" }
 */
export function manifestReference(manifest: ManifestValue): ResourceRef {
  if (!(manifest instanceof Map)) {
    throw new BackendError(
      "invalid_manifest",
      `a manifest must be a mapping, not ${typeName(manifest)}`,
    );
  }
  const root = manifest as Mapping;
  checkIsResource(root);
  const apiVersion = requiredString(root, "apiVersion", "apiVersion");
  const group = groupOf(apiVersion);
  const kind = requiredString(root, "kind", "kind");
  checkKind(kind, group);

  const metadata = root.get("metadata");
  if (metadata === undefined) throw invalid("metadata", "is missing");
  if (!(metadata instanceof Map))
    throw invalid("metadata", `must be a mapping, not ${typeName(metadata)}`);
  const fields = metadata as Mapping;
  if (!fields.has("name") && fields.has("generateName")) {
    throw invalid("metadata.name", "is missing: generateName is not supported, so set a name");
  }
  const name = requiredString(fields, "name", "metadata.name");
  const namespace = optionalString(fields.get("namespace"), "metadata.namespace");
  const address = { kind: isThirdPartyGroup(group) ? `${kind}.${group}` : kind, name };
  return namespace === "" ? address : { ...address, namespace };
}

type Mapping = ReadonlyMap<string, ManifestValue>;

/**
 * Rejects lists and kustomize files with a specific message. Otherwise they would fail with a
 * misleading "name is missing".
 */
function checkIsResource(root: Mapping): void {
  const list = listKind(root);
  if (list !== undefined) {
    const problem = "split it into single resources with readManifests";
    throw invalid("kind", `is ${printable(list)}: ${problem}`);
  }
  const apiVersion = root.get("apiVersion");
  const isForKustomize =
    root.get("kind") === "Kustomization" ||
    (typeof apiVersion === "string" && apiVersion.startsWith("kustomize.config.k8s.io/"));
  if (isForKustomize && !hasName(root)) {
    const problem = "belongs to kustomize: apply the output of `kubectl kustomize` instead";
    throw invalid("kind", problem);
  }
}

/**
 * Returns the kind if this is a `List` or a typed list such as `PodList`. An ordinary resource
 * whose kind ends in "List" has a name.
 */
export function listKind(root: ReadonlyMap<string, ManifestValue>): string | undefined {
  const kind = root.get("kind");
  if (typeof kind !== "string" || !kind.endsWith("List")) return undefined;
  const isUntyped = kind === "List" && root.get("apiVersion") === "v1";
  return isUntyped || (root.has("items") && !hasName(root)) ? kind : undefined;
}

function hasName(root: Mapping): boolean {
  const metadata = root.get("metadata");
  return metadata instanceof Map && metadata.has("name");
}

/** The part of an apiVersion before the slash; the core group has none. */
function groupOf(apiVersion: string): string {
  const parts = apiVersion.split("/");
  if (parts.length > 2 || parts.includes(""))
    throw invalid("apiVersion", "must be version or group/version");
  return parts.length === 2 ? (parts[0] ?? "") : "";
}

function isThirdPartyGroup(group: string): boolean {
  return group.includes(".") && !group.endsWith(".k8s.io");
}

function checkKind(kind: string, group: string): void {
  checkReferenceField("kind", kind);
  // Kind `Service.example.com` in v1 would collide with kind `Service` in the group example.com.
  const dot = kind.indexOf(".");
  if (dot !== -1 && (isThirdPartyGroup(group) || isThirdPartyGroup(kind.slice(dot + 1)))) {
    throw invalid("kind", "must not contain a dot: put the API group in apiVersion");
  }
}

function requiredString(mapping: Mapping, key: string, field: string): string {
  const value = mapping.get(key);
  if (value === undefined) {
    const hasByteOrderMark = mapping.has(`\ufeff${key}`);
    throw invalid(
      field,
      hasByteOrderMark ? "is preceded by a byte order mark: remove it" : "is missing",
    );
  }
  if (typeof value !== "string") throw invalid(field, notStringProblem(value));
  if (value === "") throw invalid(field, "is empty");
  return value;
}

function optionalString(value: ManifestValue | undefined, field: string): string {
  if (value === undefined || value === null) return "";
  if (typeof value !== "string") throw invalid(field, notStringProblem(value));
  return value;
}

function notStringProblem(value: ManifestValue): string {
  const isUnquoted = typeof value === "boolean" || value instanceof DecimalNumber;
  return `must be a string, not ${typeName(value)}${isUnquoted ? ": put it in quotes" : ""}`;
}

function typeName(value: ManifestValue): string {
  if (value === null) return "null";
  if (typeof value === "string") return "a string";
  if (typeof value === "boolean") return "a boolean";
  if (value instanceof DecimalNumber) return "a number";
  return value instanceof Map ? "a mapping" : "a list";
}

function invalid(field: string, problem: string): BackendError {
  return new BackendError("invalid_manifest", `${field} ${problem}`, { field });
}
