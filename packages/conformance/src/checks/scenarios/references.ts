/**
 * The references that a scenario uses: few, so that writes collide, and similar, so that a careless
 * store confuses them.
 */

import { type Capabilities, formatReference, referenceKey, type ResourceRef } from "@engenho/sdk";
import type { Fixtures } from "../fixtures/fixtures.ts";
import { acceptsClusterScope } from "../fixtures/kind-capabilities.ts";
import type { Random } from "./random.ts";

/** A kind above this length is one of those that test the longest references. */
const longKindLength = 100;

/** The smallest body that has room for the longest references. */
const roomForLongReferences = 8_192;

const long = (letter: string, last: string): string => letter.repeat(252) + last;

/**
 * Names that share a prefix, fold to the same string, or are special in file systems, paths or
 * JavaScript.
 */
const families: readonly (readonly string[])[] = [
  ["a", "ab", "a-b", "a.b", "A"],
  ["web", "web-1", "web-10", "web-1-0"],
  ["a/b", "a%2Fb", "a:b", "a\\b"],
  ["\u00e9", "e\u0301", "e"],
  [long("n", "1"), long("n", "2")],
  ["x", "x.json", "x.tmp", "_x", "x~"],
  ["1", "01", "__proto__", "constructor", "null"],
  ["\uff5e", "\u{1f600}", "~~", "\u0001"],
  ["_cluster", "_meta.json", "con", "a b", " a"],
];

/**
 * References of the maximum length in characters and in bytes. Each differs from another in the
 * last character of one field.
 */
export const longestRefs: readonly ResourceRef[] = ["n", "\u{1f600}"].flatMap((letter) => {
  const [one, two] = [long(letter, "1"), long(letter, "2")];
  const ref = { kind: one, namespace: one, name: one };
  return [ref, { ...ref, name: two }, { ...ref, namespace: two }, { ...ref, kind: two }];
});

const spaces = ["a", "ab", "a-b", "default", "_cluster", "A", long("s", "1"), "web", "a/b"];
const kinds: readonly (readonly [string, string])[] = [
  ["ConfigMap", "Job"],
  ["ConfigMap", "Configmap"],
  ["Config", "ConfigMap"],
  ["Widget.example.com", "Widget"],
  [long("K", "a"), long("K", "b")],
  ["Job", "JobList"],
];
const separators = ["/", ":", "-", ".", "_", "|", "%2F", "\\", " "];

/** The kinds, namespaces and references that one scenario uses. */
export interface Population {
  readonly kinds: readonly string[];
  /** The namespaces to list; undefined lists all of them. */
  readonly namespaces: readonly (string | undefined)[];
  readonly refs: readonly ResourceRef[];
  /** Every valid combination of kind and namespace. The first has a namespace. */
  readonly places: readonly [Place, ...Place[]];
  /** Whether the backend accepts unusual names. */
  readonly allowsAnyName: boolean;
}

type Place = Omit<ResourceRef, "name">;

/** Picks a population that the backend accepts. */
export function populate(
  random: Random,
  capabilities: Capabilities,
  fixtures: Fixtures,
  isStress: boolean,
): Population {
  if (!fixtures.acceptsAnything() || capabilities.maxBodyBytes < roomForLongReferences)
    return plainPopulation(random, capabilities, fixtures);
  // Only stress scenarios use long kinds: they make failures hard to read, and one bug would fail
  // every focused requirement.
  const some = random.pick(kinds.filter(([kind]) => isStress || kind.length < longKindLength));
  const namespaces = [...random.some(spaces, 2), undefined];
  const names = new Set([
    ...random.some(random.pick(families), 3),
    ...random.some(families.flat(), 2),
  ]);
  const places = placesOf(capabilities, some, namespaces);
  const refs = random.some(cross(places, [...names]), 11);
  const [kind] = some;
  // These two references produce the same key if their fields are joined with this separator.
  const mark = random.pick(separators);
  refs.push(
    { kind, namespace: "pp", name: `qq${mark}r` },
    { kind, namespace: `pp${mark}qq`, name: "r" },
  );
  const like = refs.find(({ namespace }) => namespace === undefined);
  if (like !== undefined)
    refs.push({ ...like, namespace: random.pick(["undefined", "null", "_cluster", "default"]) });
  // References of the maximum length.
  if (kind.length > longKindLength)
    for (const last of "12") refs.push({ kind, namespace: long("s", "1"), name: long("n", last) });
  return { kinds: some, namespaces, refs: unique(refs), places, allowsAnyName: true };
}

/** Removes duplicate references. */
export function unique(refs: readonly ResourceRef[]): readonly ResourceRef[] {
  return [...new Map(refs.map((ref) => [referenceKey(ref), ref])).values()];
}

function plainPopulation(
  random: Random,
  capabilities: Capabilities,
  fixtures: Fixtures,
): Population {
  const some = [...new Set([fixtures.kind, fixtures.otherKind])];
  const names = random.pick([
    ["a", "ab", "a-b"],
    ["web", "web-1", "web-10"],
  ]);
  const namespaces = ["default", "another", undefined];
  const places = placesOf(capabilities, some, namespaces);
  return {
    kinds: some,
    namespaces,
    refs: random.some(cross(places, names), 12),
    places,
    allowsAnyName: false,
  };
}

function placesOf(
  capabilities: Capabilities,
  some: readonly string[],
  namespaces: Population["namespaces"],
): Population["places"] {
  return some.flatMap((kind) =>
    namespaces.flatMap((namespace): Place[] =>
      namespace !== undefined
        ? [{ kind, namespace }]
        : acceptsClusterScope(capabilities, kind)
          ? [{ kind }]
          : [],
    ),
  ) as [Place, ...Place[]];
}

function cross(places: readonly Place[], names: readonly string[]): ResourceRef[] {
  return places.flatMap((place) => names.map((name) => ({ ...place, name })));
}

/**
 * Formats a reference for the trace. Long fields keep only their start and end, which is where they
 * differ.
 */
export function describeReference({ kind, name, namespace }: ResourceRef): string {
  const ref = { kind: short(kind), name: short(name) };
  const text = formatReference(
    namespace === undefined ? ref : { ...ref, namespace: short(namespace) },
  );
  // A letter with a combining mark would look the same as the composed letter.
  return text.replaceAll(/[\u0300-\u036f]/g, (mark) => `\\u0${mark.charCodeAt(0).toString(16)}`);
}

/**
 * Whether the text contains this description of a reference, and not only a longer one that starts
 * with it.
 */
export function mentions(text: string, reference: string): boolean {
  return text
    .split(reference)
    .slice(1)
    .some((rest) => /^[:,;)]?(?: |$)/.test(rest));
}

function short(text: string): string {
  if (text.length <= 40) return text;
  const letters = [...text];
  return `${letters.slice(0, 4).join("")}…${letters.at(-1)} (${letters.length} characters)`;
}
