/** Server-side apply: each manager owns the fields that it applied, and what it leaves out later goes away. */

import { type Field, jsonFieldsOf } from "../schema/schema.ts";
import { isList, isObject, isSame, type Json, type JsonObject, omit } from "../values/json.ts";
import { at, listAt, textAt } from "../values/read.ts";
import { type FieldSet, fieldSetOf, isLeaf, itemStep, placeOf, valueIn } from "./field-set.ts";

export interface ApplyRequest {
  readonly manager: string;
  /** Takes fields that others own. */
  readonly force: boolean;
  readonly apiVersion: string;
  readonly time: string;
}

/** A field that another manager owns and has another value in. */
export interface FieldConflict {
  readonly manager: string;
  readonly field: string;
}

/** The object with the configuration in it, or the conflicts that keep it out. */
export function serverSideApply(
  live: JsonObject | undefined,
  configuration: JsonObject,
  type: string,
  { manager, force, apiVersion, time }: ApplyRequest,
): { readonly object: JsonObject } | { readonly conflicts: readonly FieldConflict[] } {
  const entries = listAt(live, "metadata", "managedFields").filter(isObject);
  const own = entries.find(
    (entry) => entry["manager"] === manager && entry["operation"] === "Apply",
  );
  const others = entries.filter((entry) => entry !== own);
  const mine = fieldSetOf(configuration, type);
  const conflicts = others.flatMap((entry) =>
    contested(live, configuration, mine, setOf(entry), { type, path: "" }).map((field) => ({
      manager: textAt(entry, "manager") ?? "unknown",
      field,
    })),
  );
  if (conflicts.length > 0 && !force) return { conflicts };

  const merged = merge(live, configuration, type);
  const kept = [mine, ...others.map(setOf)];
  const object = own === undefined ? merged : prune(merged, setOf(own), kept, { type });
  const isUnchanged = own !== undefined && isSame(own["fieldsV1"], mine);
  const entry: JsonObject = {
    manager,
    operation: "Apply",
    apiVersion,
    time: isUnchanged ? (own["time"] ?? time) : time,
    fieldsType: "FieldsV1",
    fieldsV1: mine,
  };
  const taken = new Set(conflicts.map(({ field }) => field));
  const left: readonly JsonObject[] = others
    .map((other) => ({ ...other, fieldsV1: withoutPaths(setOf(other), taken) }))
    .filter(({ fieldsV1 }) => !isLeaf(fieldsV1));
  const metadata = {
    ...(at(object, "metadata") as JsonObject),
    managedFields:
      own === undefined ? [...left, entry] : left.toSpliced(entries.indexOf(own), 0, entry),
  };
  return { object: { ...(object as JsonObject), metadata } };
}

/** What a manager keeps when another takes fields by force. */
function withoutPaths(set: FieldSet, taken: ReadonlySet<string>, path = ""): FieldSet {
  const kept = Object.entries(set).flatMap(([step, below]): [string, FieldSet][] => {
    if (step === ".") return [[step, below]];
    const here = `${path}${stepText(step)}`;
    const rest = withoutPaths(below, taken, here);
    const isEmptied = !isLeaf(below) && Object.keys(rest).length === 0;
    return taken.has(here) || isEmptied ? [] : [[step, rest]];
  });
  return Object.fromEntries(kept);
}

function setOf(entry: JsonObject): FieldSet {
  return (entry["fieldsV1"] ?? {}) as FieldSet;
}

function merge(live: Json | undefined, configuration: Json, type: string): Json {
  if (!isObject(configuration)) return configuration;
  const merged: JsonObject = isObject(live) ? { ...live } : {};
  for (const [name, value] of Object.entries(configuration)) {
    if (value === undefined) continue;
    merged[name] = mergeField(merged[name], value, jsonFieldsOf(type)?.get(name));
  }
  return merged;
}

function mergeField(live: Json | undefined, value: Json, field: Field | undefined): Json {
  const owned = field?.ownedBy;
  const type = field?.type ?? "";
  if (owned === "atomic") return value;
  if (!isList(value)) return merge(live, value, type);
  if (owned === undefined) return value;
  const items = isList(live) ? [...live] : [];
  for (const item of value) {
    const index = items.findIndex((other) =>
      owned === "set" || !isObject(item) || !isObject(other)
        ? isSame(other, item)
        : itemStep(other, owned) === itemStep(item, owned),
    );
    if (index < 0) items.push(item);
    else items[index] = merge(items[index], item, type);
  }
  return items;
}

/** Where a walk along a set of fields is: in an object of a type, or in a field. */
interface Place {
  readonly type: string;
  readonly field?: Field | undefined;
}

function next({ type, field }: Place, step: string): Place {
  if (!step.startsWith("f:")) return { type: field?.type ?? type };
  const found = jsonFieldsOf(type)?.get(step.slice(2));
  return { type: found?.type ?? "", field: found };
}

/** Takes out what `gone` has and none of `kept`. */
function prune(value: Json, gone: FieldSet, kept: readonly FieldSet[], place: Place): Json {
  let pruned = value;
  for (const [step, below] of Object.entries(gone)) {
    const index = placeOf(pruned, step, place.field);
    const child = valueIn(pruned, index);
    if (step === "." || index === undefined || child === undefined) continue;
    const others = kept.flatMap((set) => set[step] ?? []);
    if (others.length === 0 && (isLeaf(below) || "." in below)) {
      pruned = without(pruned, index);
      continue;
    }
    if (isLeaf(below)) continue;
    const rest = prune(child, below, others, next(place, step));
    const isEmpty = isObject(rest) && Object.keys(rest).length === 0;
    pruned =
      isEmpty && others.length === 0 ? without(pruned, index) : withValue(pruned, index, rest);
  }
  return pruned;
}

function without(value: Json, place: string | number): Json {
  if (typeof place === "number") return (value as readonly Json[]).toSpliced(place, 1);
  return omit(value as JsonObject, place);
}

function withValue(value: Json, place: string | number, given: Json): Json {
  if (typeof place === "number") return (value as readonly Json[]).with(place, given);
  return { ...(value as JsonObject), [place]: given };
}

/** The fields that both sets have, where the configuration wants another value than there is. */
function contested(
  live: Json | undefined,
  wanted: Json | undefined,
  mine: FieldSet,
  theirs: FieldSet,
  place: Place & { readonly path: string },
): readonly string[] {
  return Object.entries(mine).flatMap(([step, below]) => {
    const other = theirs[step];
    if (step === "." || other === undefined) return [];
    const current = valueIn(live, placeOf(live, step, place.field));
    const given = valueIn(wanted, placeOf(wanted, step, place.field));
    const path = `${place.path}${stepText(step)}`;
    if (isLeaf(below) && isLeaf(other)) return isSame(current, given) ? [] : [path];
    // One has an empty object where the other has fields, which are its own.
    if (isLeaf(below) || isLeaf(other)) return [];
    return contested(current, given, below, other, { ...next(place, step), path });
  });
}

/** `.spec`, `[name="web"]` */
function stepText(step: string): string {
  if (step.startsWith("f:")) return `.${step.slice(2)}`;
  if (step.startsWith("v:")) return `[=${step.slice(2)}]`;
  const keys = Object.entries(JSON.parse(step.slice(2)) as JsonObject);
  return `[${keys.map(([key, value]) => `${key}=${JSON.stringify(value)}`).join(",")}]`;
}
