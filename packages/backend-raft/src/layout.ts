/**
 * The key layout of a store. A generation is a complete copy of the store; a restore writes a new
 * one. Below the prefix `P`, one pointer key names the current generation:
 *
 *     P/:current                        the id of the current generation
 *     P/:g/<id>/Deployment/shop/web     a resource
 *     P/:g/<id>/ClusterRole//admin      a resource without a namespace
 *     P/:recalled/<id>                  a fence against the late apply of an unanswered write
 *
 * Generation ids sort by age. The range from the pointer to the end of the current generation
 * therefore excludes newer generations that are still being written, and one watch on it sees every
 * change to the store in order.
 *
 * No segment of a prefix starts with a colon, so two stores never overlap, even if one prefix
 * starts with the other.
 */

import { BackendError, type ResourceRef } from "@engenho/sdk";
import type { OperationId } from "./stored-value.ts";

/** The keys in `[key, rangeEnd)`. */
export interface KeyRange {
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
}

/** The keys of one store. */
export interface Layout {
  /** All keys of the store. */
  readonly all: KeyRange;
  /** The key that names the current generation. */
  readonly pointer: Uint8Array;
  /** The range of all fence keys. */
  readonly fences: KeyRange;
  /** The fence key of one write. */
  fenceKey(operation: OperationId): Uint8Array;
  /**
   * The generations made obsolete by this one: all older ones, and those of restores that lost the
   * race to it.
   */
  replacedBy(generation: string): readonly KeyRange[];
  /**
   * The range to watch for a generation: the pointer, any remains of older generations, and the
   * generation.
   */
  watched(generation: string): KeyRange;
  /** The resources of a generation. */
  generation(id: string): KeyRange;
  /** The resources of one kind. */
  kind(generation: string, kind: string): KeyRange;
  /** The key of one resource. */
  resource(generation: string, ref: ResourceRef): Uint8Array;
  /**
   * The reference that a key stands for, or undefined if it is not a resource key of this
   * generation.
   */
  referenceOf(generation: string, key: Uint8Array): ResourceRef | undefined;
}

const prefixPattern = /^\/?[\w.-]+(?:\/[\w.-]+)*$/;
const LONGEST_PREFIX = 200;

/** @throws BackendError `invalid_reference` with field `prefix`. */
export function layoutOf(prefix: string): Layout {
  const hasDots = prefix.split("/").some((segment) => segment === "." || segment === "..");
  if (!prefixPattern.test(prefix) || hasDots || prefix.length > LONGEST_PREFIX) {
    throw new BackendError(
      "invalid_reference",
      `the prefix must consist of letters, digits, "_", "." and "-" in segments separated by "/", with at most ${LONGEST_PREFIX} characters`,
      { field: "prefix" },
    );
  }
  const generations = `${prefix}/:g/`;
  const start = (generation: string): string => `${generations}${generation}/`;
  const pointer = utf8(`${prefix}/:current`);
  const fences = `${prefix}/:recalled/`;
  return {
    all: { key: utf8(`${prefix}/:`), rangeEnd: utf8(`${prefix}/;`) },
    pointer,
    fences: { key: utf8(fences), rangeEnd: after(fences) },
    fenceKey: (operation) => utf8(fences + Buffer.from(operation).toString("hex")),
    replacedBy: (generation) => [
      { key: utf8(generations), rangeEnd: utf8(start(generation)) },
      { key: after(start(generation)), rangeEnd: utf8(`${generations}${ageOf(generation)}.`) },
    ],
    watched: (generation) => ({ key: pointer, rangeEnd: after(start(generation)) }),
    generation: (id) => ({ key: utf8(start(id)), rangeEnd: after(start(id)) }),
    kind(generation, kind) {
      const first = `${start(generation)}${encodeURIComponent(kind)}/`;
      return { key: utf8(first), rangeEnd: after(first) };
    },
    resource: (generation, ref) => utf8(start(generation) + pathOf(ref)),
    referenceOf(generation, key) {
      const text = textOf(key);
      const before = start(generation);
      return text?.startsWith(before) ? referenceAt(text.slice(before.length)) : undefined;
    },
  };
}

/**
 * The part of an id before the hyphen. `.` follows `-` in ASCII, so `<age>.` ends the range of ids
 * with that age.
 */
function ageOf(generation: string): string {
  return generation.slice(0, generation.indexOf("-"));
}

/** A namespace is never empty, so an empty segment means no namespace. */
function pathOf({ kind, namespace = "", name }: ResourceRef): string {
  return `${encodeURIComponent(kind)}/${encodeURIComponent(namespace)}/${encodeURIComponent(name)}`;
}

/** The inverse of {@link pathOf}. Returns undefined for any path that it would not produce. */
function referenceAt(path: string): ResourceRef | undefined {
  let parts: readonly string[];
  try {
    parts = path.split("/").map(decodeURIComponent);
  } catch {
    return undefined;
  }
  const [kind = "", namespace = "", name = "", ...more] = parts;
  if (kind === "" || name === "" || more.length > 0) return undefined;
  const ref = namespace === "" ? { kind, name } : { kind, namespace, name };
  return pathOf(ref) === path ? ref : undefined;
}

/** The end of the range of keys with this prefix, which must end in a slash. */
function after(start: string): Uint8Array {
  return utf8(`${start.slice(0, -1)}0`);
}

const decoder = new TextDecoder("utf-8", { fatal: true });

/** `Buffer.from` allocates from Node's pool, which is faster than a TextEncoder. */
function utf8(value: string): Uint8Array {
  return Buffer.from(value);
}

function textOf(key: Uint8Array): string | undefined {
  try {
    return decoder.decode(key);
  } catch {
    return undefined;
  }
}
