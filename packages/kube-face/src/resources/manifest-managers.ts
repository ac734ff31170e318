/**
 * Remembers which client wrote which fields of a managed object's manifest. The system cannot,
 * because it gets the whole manifest from one manager, the store. The record is an annotation, so
 * that it stays with the manifest through other clients' edits, snapshots and moves.
 */

import { fieldsIn } from "../ownership/compare.ts";
import { emptySet, isEmptySet } from "../ownership/field-set.ts";
import {
  decodeEntries,
  encodeEntries,
  type Entry,
  newEntry,
  ownableBy,
  type Writer,
} from "../ownership/managed-fields.ts";
import { shapeOf } from "../ownership/shape.ts";
import {
  canonicalJson,
  isList,
  type JsonObject,
  omit,
  parseJson,
  withMetadata,
} from "../values/json.ts";
import { checkValue } from "../values/limits.ts";
import { objectAt, textAt } from "../values/read.ts";
import { commandManager } from "./write-request.ts";

/**
 * Holds `managedFields` as JSON. A single manager owns every field, so it lists none. Without the
 * annotation, that manager is `engenho`.
 */
export const managersKey = "engenho.dev/managers";

/** The managers of a stored manifest, each with its fields. */
export function managersOf(writer: Writer, manifest: JsonObject): readonly Entry[] {
  const command = newEntry({ ...writer, manager: commandManager }, "Apply", emptySet);
  const entries = recordOf(manifest) ?? [command];
  if (entries.length !== 1) return entries;
  const fields = ownableBy(writer, fieldsIn(withoutManagers(manifest), shapeOf(writer.kind)));
  return entries.map((entry) => ({ ...entry, fields }));
}

/** Returns the manifest with this record, in place of any that it has. */
export function withManagers(manifest: JsonObject, entries: readonly Entry[]): JsonObject {
  const owners = entries.filter(({ fields }) => !isEmptySet(fields));
  return recorded(manifest, owners.length > 0 ? owners : entries.slice(-1));
}

/** Returns the manifest with the record that one write has made all of it. */
export function withOnlyManager(
  manifest: JsonObject,
  writer: Writer,
  operation: Entry["operation"],
): JsonObject {
  return recorded(manifest, [newEntry(writer, operation, emptySet)]);
}

export function withoutManagers(manifest: JsonObject): JsonObject {
  const annotations = objectAt(manifest, "metadata", "annotations");
  if (annotations[managersKey] === undefined) return manifest;
  const rest = omit(annotations, managersKey);
  return withMetadata(manifest, { annotations: Object.keys(rest).length > 0 ? rest : undefined });
}

function recorded(manifest: JsonObject, entries: readonly Entry[]): JsonObject {
  const [only] = entries.length === 1 ? entries : [];
  const isDefault = only?.manager === commandManager && only.operation === "Apply";
  if (isDefault || entries.length === 0) return withoutManagers(manifest);
  // With times, an apply that changes nothing would still change the manifest.
  const record =
    only === undefined
      ? encodeEntries(entries.map((entry) => ({ ...entry, time: undefined })))
      : [{ manager: only.manager, operation: only.operation, apiVersion: only.apiVersion }];
  const annotations = objectAt(manifest, "metadata", "annotations");
  return withMetadata(manifest, {
    annotations: { ...annotations, [managersKey]: canonicalJson(record) },
  });
}

/** Any client of the system can edit the annotation. An invalid one counts as missing. */
function recordOf(manifest: JsonObject): readonly Entry[] | undefined {
  const text = textAt(manifest, "metadata", "annotations", managersKey);
  if (text === undefined) return undefined;
  try {
    const record = parseJson(text);
    checkValue(record);
    return isList(record) && record.length > 0 ? decodeEntries(record) : undefined;
  } catch {
    return undefined;
  }
}
