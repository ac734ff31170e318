/** Reads and writes `metadata.managedFields`, which records the manager that owns each field. */

import { apiVersionOf, type Kind } from "../kinds/kind.ts";
import { schemaOf } from "../schema/custom-schema.ts";
import { isObject, type Json, type JsonObject } from "../values/json.ts";
import { listAt, textAt } from "../values/read.ts";
import { timestamp } from "../values/timestamp.ts";
import { type Comparison, compare, withAtomicFields } from "./compare.ts";
import {
  decodeFieldSet,
  difference,
  encodeFieldSet,
  type FieldSet,
  isEmptySet,
  setOfPaths,
  union,
  withoutSubtrees,
} from "./field-set.ts";
import { shapeOf } from "./shape.ts";

/** The client that makes a write, and the endpoint that it uses. */
export interface Writer {
  readonly kind: Kind;
  readonly manager: string;
  readonly subresource: string | undefined;
}

export interface Entry {
  readonly manager: string;
  readonly operation: "Apply" | "Update";
  readonly apiVersion: string;
  readonly subresource: string | undefined;
  readonly time: string | undefined;
  readonly fields: FieldSet;
}

/** Returns undefined if any entry is malformed. */
export function decodeEntries(list: readonly Json[]): readonly Entry[] | undefined {
  const entries: Entry[] = [];
  for (const item of list) {
    if (!isObject(item)) return undefined;
    const { operation, fieldsV1 } = item;
    const apiVersion = textAt(item, "apiVersion");
    if ((operation !== "Apply" && operation !== "Update") || apiVersion === undefined) {
      return undefined;
    }
    entries.push({
      manager: textAt(item, "manager") ?? "",
      operation,
      apiVersion,
      subresource: textAt(item, "subresource"),
      time: textAt(item, "time"),
      fields: decodeFieldSet(fieldsV1),
    });
  }
  return entries;
}

export function entriesOf(object: JsonObject | undefined): readonly Entry[] {
  return decodeEntries(listAt(object, "metadata", "managedFields")) ?? [];
}

/** Adapts the entries to the kind's schema, which may have changed since they were recorded. */
export function inCurrentSchema(entries: readonly Entry[], kind: Kind): readonly Entry[] {
  if (kind.custom === undefined || schemaOf(kind) === undefined) return entries;
  const shape = shapeOf(kind);
  return entries.map((entry) => ({ ...entry, fields: withAtomicFields(entry.fields, shape) }));
}

/**
 * Sorts the entries as kube-apiserver does and drops those that own nothing. Returns undefined if
 * none is left.
 */
export function encodeEntries(entries: readonly Entry[]): readonly Json[] | undefined {
  const sortKey = (entry: Entry): string =>
    [entry.operation, entry.time, entry.manager, entry.apiVersion, entry.subresource].join("\0");
  const encoded = entries
    .filter(({ fields }) => !isEmptySet(fields))
    .sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1))
    .map(({ manager, operation, apiVersion, time, fields, subresource }) => ({
      manager,
      operation,
      apiVersion,
      ...(time === undefined ? {} : { time }),
      fieldsType: "FieldsV1",
      fieldsV1: encodeFieldSet(fields),
      ...(subresource === undefined ? {} : { subresource }),
    }));
  return encoded.length === 0 ? undefined : encoded;
}

/**
 * A manager has one entry for each operation and subresource. Updates also have one for each API
 * version.
 */
export function isEntryOf(entry: Entry, writer: Writer, operation: Entry["operation"]): boolean {
  return (
    entry.manager === writer.manager &&
    entry.operation === operation &&
    entry.subresource === writer.subresource &&
    (operation === "Apply" || entry.apiVersion === apiVersionOf(writer.kind))
  );
}

export function newEntry(writer: Writer, operation: Entry["operation"], fields: FieldSet): Entry {
  const { kind, manager, subresource } = writer;
  // kube-apiserver records no time for the scale subresource.
  const time = subresource === "scale" ? undefined : timestamp();
  return { manager, operation, apiVersion: apiVersionOf(kind), subresource, time, fields };
}

const serverFields = [
  "apiVersion",
  "kind",
  "metadata.name",
  "metadata.namespace",
  "metadata.uid",
  "metadata.resourceVersion",
  "metadata.generation",
  "metadata.selfLink",
  "metadata.creationTimestamp",
  "metadata.deletionTimestamp",
  "metadata.deletionGracePeriodSeconds",
  "metadata.managedFields",
];
const metadataItself = setOfPaths(["metadata"]);
const ignoredFields = {
  always: setOfPaths(serverFields),
  main: setOfPaths([...serverFields, "status"]),
  status: setOfPaths([...serverFields, "spec"]),
  deploymentStatus: setOfPaths([...serverFields, "spec", "metadata.labels"]),
  customStatus: setOfPaths([...serverFields, "spec", "metadata"]),
};

function ignoredBy({ kind, subresource }: Writer): FieldSet {
  if (!kind.hasStatus) return ignoredFields.always;
  if (subresource !== "status" && subresource !== "approval") return ignoredFields.main;
  if (kind.custom !== undefined) return ignoredFields.customStatus;
  return kind.kind === "Deployment" ? ignoredFields.deploymentStatus : ignoredFields.status;
}

/** Drops the fields that only the server sets, and those that this endpoint cannot change. */
export function ownableBy(writer: Writer, fields: FieldSet): FieldSet {
  return difference(withoutSubtrees(fields, ignoredBy(writer)), metadataItself);
}

export function compareFor(writer: Writer, before: JsonObject, after: JsonObject): Comparison {
  const { changed, removed } = compare(before, after, shapeOf(writer.kind));
  return { changed: ownableBy(writer, changed), removed: ownableBy(writer, removed) };
}

/** Takes the changed and removed fields away from their previous owner. */
export function afterChange(entry: Entry, { changed, removed }: Comparison): Entry {
  return { ...entry, fields: difference(difference(entry.fields, changed), removed) };
}

/** Records a create, update or patch: the writer becomes the only owner of what it changed. */
export function recordUpdate(
  entries: readonly Entry[],
  writer: Writer,
  before: JsonObject,
  after: JsonObject,
): readonly Entry[] {
  const comparison = compareFor(writer, before, after);
  const remaining = inCurrentSchema(entries, writer.kind).map((entry) =>
    afterChange(entry, comparison),
  );
  if (isEmptySet(comparison.changed)) return remaining;
  const isOwn = (entry: Entry): boolean => isEntryOf(entry, writer, "Update");
  const kept = remaining.filter(isOwn).map(({ fields }) => fields);
  const own = newEntry(writer, "Update", union([...kept, comparison.changed]));
  return [...remaining.filter((entry) => !isOwn(entry)), own];
}
