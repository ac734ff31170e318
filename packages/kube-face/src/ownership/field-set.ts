/** Sets of field paths, and their `FieldsV1` encoding in `metadata.managedFields`. */

import { canonicalJson, isObject, type Json, type JsonObject, parseJson } from "../values/json.ts";

/**
 * A tree of paths. Each step is `f:name` for a field, `k:{"name":"web"}` for a list item with keys,
 * or `v:"text"` for an item of a set. No node below the root is empty.
 */
export interface FieldSet {
  /** Whether the path that leads to this node is itself in the set. */
  readonly isMember: boolean;
  readonly children: ReadonlyMap<string, FieldSet>;
}

const noChildren: ReadonlyMap<string, FieldSet> = new Map();
export const emptySet: FieldSet = { isMember: false, children: noChildren };
/** A member with nothing below it. */
export const leaf: FieldSet = { isMember: true, children: noChildren };

export function isEmptySet({ isMember, children }: FieldSet): boolean {
  return !isMember && children.size === 0;
}

/** Builds a node, leaving out empty children. */
export function nodeOf(
  isMember: boolean,
  entries: Iterable<readonly [step: string, child: FieldSet]>,
): FieldSet {
  const children = new Map<string, FieldSet>();
  for (const [step, child] of entries) if (!isEmptySet(child)) children.set(step, child);
  return { isMember, children };
}

export function childOf(set: FieldSet, step: string): FieldSet {
  return set.children.get(step) ?? emptySet;
}

export function union(sets: readonly FieldSet[]): FieldSet {
  if (sets.length <= 1) return sets[0] ?? emptySet;
  const entries = sets.flatMap((set) => [...set.children]);
  const groups = [...Map.groupBy(entries, ([step]) => step)];
  return nodeOf(
    sets.some((set) => set.isMember),
    groups.map(([step, group]) => [step, union(group.map(([, child]) => child))]),
  );
}

/** Takes time in proportion to `a`. */
export function intersection(a: FieldSet, b: FieldSet): FieldSet {
  if (isEmptySet(b)) return emptySet;
  return nodeOf(
    a.isMember && b.isMember,
    [...a.children].map(([step, child]) => [step, intersection(child, childOf(b, step))]),
  );
}

/** Removes the members of `b` from `a`. Paths below a removed member stay. */
export function difference(a: FieldSet, b: FieldSet): FieldSet {
  if (isEmptySet(b)) return a;
  return nodeOf(
    a.isMember && !b.isMember,
    [...a.children].map(([step, child]) => [step, difference(child, childOf(b, step))]),
  );
}

/** Removes the members of `b` from `a`, with every path below them. */
export function withoutSubtrees(a: FieldSet, b: FieldSet): FieldSet {
  if (b.isMember) return emptySet;
  if (b.children.size === 0) return a;
  return nodeOf(
    a.isMember,
    [...a.children].map(([step, child]) => [step, withoutSubtrees(child, childOf(b, step))]),
  );
}

/** The set of these dotted field paths, such as `metadata.name`. */
export function setOfPaths(paths: readonly string[]): FieldSet {
  return union(
    paths.map((path) =>
      path.split(".").reduceRight((child, name) => nodeOf(false, [[`f:${name}`, child]]), leaf),
    ),
  );
}

/** The members as conflict messages show them, such as `.spec.containers[name="web"].image`. */
export function pathsOf(set: FieldSet, prefix = ""): readonly string[] {
  const children = [...set.children].sort(([a], [b]) => (a < b ? -1 : 1));
  return [
    ...children.filter(([, child]) => child.isMember).map(([step]) => prefix + stepText(step)),
    ...children.flatMap(([step, child]) => pathsOf(child, prefix + stepText(step))),
  ];
}

/** One step as messages show it. */
export function stepText(step: string): string {
  const text = step.slice(2);
  if (step.startsWith("f:")) return `.${text}`;
  const keys = step.startsWith("k:") ? parseJson(text) : undefined;
  if (!isObject(keys)) return `[=${text}]`;
  const pairs = Object.entries(keys).map(([key, value]) => `${key}=${JSON.stringify(value)}`);
  return `[${pairs.join(",")}]`;
}

export function encodeFieldSet({ isMember, children }: FieldSet): JsonObject {
  const encoded: JsonObject = isMember && children.size > 0 ? { ".": {} } : {};
  for (const [step, child] of children) encoded[step] = encodeFieldSet(child);
  return encoded;
}

/** Steps that cannot be read are dropped: they cannot match any field. */
export function decodeFieldSet(encoded: Json | undefined): FieldSet {
  return { isMember: false, children: decodeNode(encoded).children };
}

function decodeNode(encoded: Json | undefined): FieldSet {
  if (!isObject(encoded)) return emptySet;
  const entries = Object.entries(encoded);
  if (entries.length === 0) return leaf;
  const children: [string, FieldSet][] = [];
  for (const [text, child] of entries) {
    const step = normalizeStep(text);
    if (step !== undefined) children.push([step, decodeNode(child)]);
  }
  return nodeOf("." in encoded, children);
}

/**
 * Go escapes more characters in JSON than JavaScript does, so the same key can have two encodings.
 */
function normalizeStep(step: string): string | undefined {
  if (step.startsWith("f:")) return step;
  if (!/^[kv]:/.test(step)) return undefined;
  try {
    return step.slice(0, 2) + canonicalJson(parseJson(step.slice(2)));
  } catch {
    return undefined;
  }
}
