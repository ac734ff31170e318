/** Validates the metadata that every object has. */

import type { InvalidField } from "../http/api-error.ts";
import type { Kind } from "../kinds/kind.ts";
import { finalizersOf, isBeingDeleted } from "../resources/finalizers.ts";
import { isSame, type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { checkLabels, checkName, checkQualifiedName } from "./names.ts";
import { forbiddenField, invalidValue, required, tooLong } from "./problems.ts";

const maxAnnotationBytes = 256 * 1024;
const standardFinalizers = new Set(["kubernetes", "orphan", "foregroundDeletion"]);

/**
 * Checks only the fields that changed, so that an object which was stored under weaker checks can
 * still be edited.
 */
export function checkMetadata(
  kind: Kind,
  object: JsonObject,
  before: JsonObject | undefined,
): readonly InvalidField[] {
  const metadata = objectAt(object, "metadata");
  const checks = {
    name: () => checkName(kind, textAt(metadata, "name") ?? ""),
    labels: () => checkLabels(metadata["labels"], "metadata.labels"),
    annotations: () => checkAnnotations(objectAt(metadata, "annotations")),
    ownerReferences: () => checkOwners(object),
    finalizers: () => checkFinalizers(kind, object, before),
  };
  return Object.entries(checks).flatMap(([field, check]) =>
    isSame(metadata[field], at(before, "metadata", field)) ? [] : check(),
  );
}

function checkAnnotations(annotations: JsonObject): readonly InvalidField[] {
  const field = "metadata.annotations";
  const problems = Object.keys(annotations).flatMap((key) =>
    checkQualifiedName(field, key.toLowerCase()),
  );
  let bytes = 0;
  for (const [key, value] of Object.entries(annotations)) {
    bytes += Buffer.byteLength(key) + Buffer.byteLength(plainText(value));
  }
  return bytes > maxAnnotationBytes ? [...problems, tooLong(field, maxAnnotationBytes)] : problems;
}

function checkOwners(object: JsonObject): readonly InvalidField[] {
  const field = "metadata.ownerReferences";
  const owners = listAt(object, "metadata", "ownerReferences");
  const problems = owners.flatMap((owner) =>
    ["apiVersion", "kind", "name", "uid"]
      .filter((name) => textAt(owner, name) === undefined)
      .map((name) => required(`${field}.${name}`, "must not be empty")),
  );
  const [first, second] = owners
    .filter((owner) => at(owner, "controller") === true)
    .map((owner) => `${textAt(owner, "kind")}/${textAt(owner, "name")}`);
  if (second === undefined) return problems;
  const detail = `Only one reference can have Controller set to true. Found "true" in references for ${first} and ${second}`;
  return [...problems, invalidValue(field, owners, detail)];
}

function checkFinalizers(
  kind: Kind,
  object: JsonObject,
  before: JsonObject | undefined,
): readonly InvalidField[] {
  const field = "metadata.finalizers";
  const existing = new Set(finalizersOf(before));
  const added = finalizersOf(object)
    .filter((name) => !existing.has(name))
    .map(plainText);
  if (added.length > 0 && isBeingDeleted(before)) {
    const names = added.map((name) => JSON.stringify(name)).join(", ");
    const detail = `no new finalizers can be added if the object is being deleted, found new finalizers []string{${names}}`;
    return [forbiddenField(field, detail)];
  }
  const all = finalizersOf(object);
  if (added.length > 0 && all.includes("orphan") && all.includes("foregroundDeletion")) {
    return [invalidValue(field, all, "finalizer orphan and foregroundDeletion cannot be both set")];
  }
  // Only the older built-in groups require a domain in a finalizer's name.
  const requiresDomain = kind.custom === undefined && ["", "apps", "batch"].includes(kind.group);
  return added.flatMap((name, index) => {
    if (!requiresDomain || name.includes("/") || standardFinalizers.has(name)) {
      return checkQualifiedName(field, name);
    }
    const detail = "name is neither a standard finalizer name nor is it fully qualified";
    return [invalidValue(`${field}[${index}]`, name, detail)];
  });
}
