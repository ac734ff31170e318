/**
 * Server-side apply: a manager owns the fields that it applies, and a field is removed when its
 * last owner omits it.
 */

import { withDecodingDefaults } from "../defaults/with-defaults.ts";
import { ApiError } from "../http/api-error.ts";
import { commandManager } from "../resources/write-request.ts";
import {
  canonicalJson,
  isList,
  isSame,
  type Json,
  type JsonObject,
  omit,
  parseJson,
  withMetadata,
} from "../values/json.ts";
import { checkValue } from "../values/limits.ts";
import { objectAt, textAt } from "../values/read.ts";
import { compare, fieldsIn } from "./compare.ts";
import {
  difference,
  emptySet,
  encodeFieldSet,
  type FieldSet,
  intersection,
  isEmptySet,
  nodeOf,
  pathsOf,
  setOfPaths,
  union,
} from "./field-set.ts";
import {
  afterChange,
  compareFor,
  encodeEntries,
  type Entry,
  entriesOf,
  inCurrentSchema,
  isEntryOf,
  newEntry,
  ownableBy,
  type Writer,
} from "./managed-fields.ts";
import { merge, prune } from "./merge.ts";
import { checkRepeatedKeys } from "./repeated-keys.ts";
import { hasOwner } from "./scale-entries.ts";
import { partsOf, type Shape, shapeOf } from "./shape.ts";

const lastAppliedKey = "kubectl.kubernetes.io/last-applied-configuration";
/**
 * Counts as owned, so that pruning the last label or finalizer does not remove all of `metadata`.
 */
const objectName = setOfPaths(["metadata.name"]);

/**
 * Returns the live object with the configuration applied and `managedFields` updated.
 *
 * @param force Takes over conflicting fields instead of failing.
 * @throws ApiError 409 if the configuration changes a field that another manager owns.
 */
export function serverSideApply(
  live: JsonObject | undefined,
  configuration: JsonObject,
  writer: Writer,
  force: boolean,
): JsonObject {
  const shape = shapeOf(writer.kind);
  const entries = inCurrentSchema(entriesOf(live), writer.kind);
  const previous = entries.find((entry) => isEntryOf(entry, writer, "Apply"));
  // `engenho apply` stands for a create as well, which accepts repeated keys.
  if (writer.manager !== commandManager)
    checkRepeatedKeys(writer.kind, configuration, live, previous?.fields);
  const applied = ownableBy(writer, fieldsIn(configuration, shape));
  const others = entries.filter((entry) => entry !== previous);
  const isScale = writer.subresource === "scale";
  // kube-apiserver gives a count without an owner to a made-up manager, so that it is not
  // overwritten by accident.
  if (isScale && !hasOwner(entries, applied)) {
    others.push(newEntry({ ...writer, manager: "before-first-apply" }, "Update", applied));
  }
  const own = newEntry(writer, "Apply", applied);
  if (live === undefined)
    return withMetadata(configuration, { managedFields: encodeEntries([own]) });

  const current = withMetadata(live, { managedFields: undefined });
  let result = merge(current, configuration, shape) as JsonObject;
  if (previous !== undefined) {
    const previousFields = expandAtomicLists(previous.fields, current, shape);
    if (!isEmptySet(difference(previousFields, applied))) {
      const owned = union([objectName, applied, ...others.map(({ fields }) => fields)]);
      result = prune(result, previousFields, owned, shape);
    }
  }

  const changes = compareFor(writer, current, result);
  const shared = others.map(({ fields }) => intersection(changes.changed, fields));
  const repeated = intersection(union(shared), previous?.fields ?? emptySet);
  const comparison = {
    ...changes,
    changed: difference(changes.changed, restoredByDefaults(repeated, writer, current, result)),
  };
  const conflicts = others
    .map((entry) => ({ ...entry, fields: intersection(entry.fields, comparison.changed) }))
    .filter(({ fields }) => !isEmptySet(fields));
  if (conflicts.length > 0 && !force) {
    const migrated = writer.manager === "kubectl" ? clientSideFields(current, shape) : emptySet;
    const remaining = conflicts
      .map((entry) => ({ ...entry, fields: difference(entry.fields, migrated) }))
      .filter(({ fields }) => !isEmptySet(fields));
    const version = isScale ? { apiVersion: "autoscaling/v1" } : {};
    if (remaining.length > 0) throw conflictError(remaining.map((one) => ({ ...one, ...version })));
  }

  const isNoOp =
    previous !== undefined &&
    isEmptySet(comparison.changed) &&
    isEmptySet(comparison.removed) &&
    isSame(encodeFieldSet(previous.fields), encodeFieldSet(applied));
  const managedFields = encodeEntries([
    ...others.map((entry) => afterChange(entry, comparison)),
    isNoOp ? previous : own,
  ]);
  if (writer.manager === "kubectl") result = withLastApplied(result, configuration);
  return withMetadata(result, { managedFields });
}

/**
 * Those of the fields that have their current value again once the result has its defaults. Two
 * managers that share an atomic field thus keep applying it after a release adds a default to it.
 */
function restoredByDefaults(
  fields: FieldSet,
  writer: Writer,
  current: JsonObject,
  result: JsonObject,
): FieldSet {
  if (isEmptySet(fields) || writer.kind.custom !== undefined) return emptySet;
  const { changed } = compareFor(writer, current, withDecodingDefaults(writer.kind, result));
  return difference(fields, changed);
}

/**
 * The first releases recorded every list of a custom resource as atomic. Where such a list has
 * keys, its manager owns all of its items, and can remove them by applying a shorter list.
 */
function expandAtomicLists(fields: FieldSet, value: Json, shape: Shape): FieldSet {
  if (fields.children.size === 0) {
    return fields.isMember && isList(value) ? fieldsIn(value, shape) : fields;
  }
  const parts = partsOf(value, shape);
  return nodeOf(
    fields.isMember,
    [...fields.children].map(([recorded, child]) => {
      const step = parts?.has(recorded) === true ? recorded : currentStep(recorded, shape);
      const part = parts?.get(step);
      return [step, part === undefined ? child : expandAtomicLists(child, part.value, part.shape)];
    }),
  );
}

/** Earlier releases recorded a blank key, which is now left out of an item's step. */
function currentStep(step: string, { itemStep }: Shape): string {
  return step.startsWith("k:") && itemStep ? itemStep(parseJson(step.slice(2))) : step;
}

/**
 * The fields that still have the value which client-side `kubectl apply` gave them. kubectl may
 * take these without force.
 */
function clientSideFields(live: JsonObject, shape: Shape): FieldSet {
  const text = textAt(live, "metadata", "annotations", lastAppliedKey);
  if (text === undefined) return emptySet;
  try {
    const lastApplied = parseJson(text);
    checkValue(lastApplied);
    const { changed, removed } = compare(lastApplied, live, shape);
    return difference(fieldsIn(lastApplied, shape), union([changed, removed]));
  } catch {
    // Anyone can edit the annotation. If it is not valid JSON, conflicts are reported as usual.
    return emptySet;
  }
}

/** Keeps the annotation of client-side apply current, so that a user can switch back to it. */
function withLastApplied(object: JsonObject, configuration: JsonObject): JsonObject {
  const annotations = objectAt(object, "metadata", "annotations");
  if (textAt(annotations, lastAppliedKey) === undefined) return object;
  const own = omit(objectAt(configuration, "metadata", "annotations"), lastAppliedKey);
  const hasAnnotations = Object.keys(own).length > 0;
  const recorded = withMetadata(configuration, { annotations: hasAnnotations ? own : undefined });
  return withMetadata(object, {
    annotations: { ...annotations, [lastAppliedKey]: `${canonicalJson(recorded)}\n` },
  });
}

function describeOwner({ manager, subresource, operation, apiVersion }: Entry): string {
  const endpoint = subresource === undefined ? "" : ` with subresource "${subresource}"`;
  const version = operation === "Update" ? ` using ${apiVersion}` : "";
  return `${JSON.stringify(manager)}${endpoint}${version}`;
}

function conflictError(conflicts: readonly Entry[]): ApiError {
  const sortKey = ({ manager, operation, subresource }: Entry): string =>
    [manager, operation, subresource ?? "\uffff"].join("\0");
  const owners = conflicts
    .toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1))
    .map((entry) => ({ owner: describeOwner(entry), paths: pathsOf(entry.fields) }));
  const causes = owners.flatMap(({ owner, paths }) =>
    paths.map((field) => ({
      reason: "FieldManagerConflict",
      message: `conflict with ${owner}`,
      field,
    })),
  );
  const lines = owners.flatMap(({ owner, paths }) => [
    `conflicts with ${owner}:`,
    ...paths.map((path) => `- ${path}`),
  ]);
  const [first] = causes;
  const summary =
    causes.length === 1
      ? `1 conflict: ${first?.message}: ${first?.field}`
      : `${causes.length} conflicts: ${lines.join("\n")}`;
  return new ApiError(409, "Conflict", `Apply failed with ${summary}`, { causes });
}
