/** The resources of one life: few, so that they meet, and alike, so that a careless store mixes them up. */

import { type Capabilities, formatReference, referenceKey, type ResourceRef } from "@engenho/sdk";
import type { Fixtures } from "../fixtures/fixtures.ts";
import { takesClusterScope } from "../fixtures/kind-claims.ts";
import type { Random } from "./random.ts";

const long = (letter: string, last: string): string => letter.repeat(252) + last;

/** Names that begin alike, fold into each other or mean something to a file system, a path or a language. */
const families: readonly (readonly string[])[] = [
  ["a", "ab", "a-b", "a.b", "A"],
  ["web", "web-1", "web-10", "web-1-0"],
  ["a/b", "a%2Fb", "a:b", "a\\b"],
  ["\u00e9", "e\u0301", "e"],
  [long("n", "1"), long("n", "2")],
  ["x", "x.json", "x.tmp", "_x", "x~"],
  ["1", "01", "__proto__", "constructor", "null"],
  ["\uff5e", "\u{1f600}", "~", "\u0001"],
  ["_cluster", "_meta.json", "con", "a b", " a"],
];

/** As long as references can be, in letters and in bytes; each differs from another in the last letter of one field. */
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

/** What a life is about. */
export interface Population {
  readonly kinds: readonly string[];
  /** Those to list by; undefined is none. */
  readonly namespaces: readonly (string | undefined)[];
  readonly refs: readonly ResourceRef[];
  /** Each kind in each namespace that it can have; the first has one. */
  readonly places: readonly [Place, ...Place[]];
  /** Whether any name is taken. */
  readonly isOdd: boolean;
}

type Place = Omit<ResourceRef, "name">;

/** Some references that the backend takes. */
export function populate(
  random: Random,
  claims: Capabilities,
  fixtures: Fixtures,
  isBroad: boolean,
): Population {
  // A long reference needs its room in the body too.
  if (!fixtures.takesAnything() || claims.maxBodyBytes < 8_192)
    return plainPopulation(random, claims, fixtures);
  // Long kinds make a failure hard to read, and a bug with them would fail every narrow requirement.
  const some = random.pick(kinds.filter(([kind]) => isBroad || kind.length < 100));
  const namespaces = [...random.some(spaces, 2), undefined];
  const names = new Set([
    ...random.some(random.pick(families), 3),
    ...random.some(families.flat(), 2),
  ]);
  const places = placesOf(claims, some, namespaces);
  const refs = random.some(cross(places, [...names]), 11);
  const [kind] = some;
  // Joined by this they would make the same key.
  const mark = random.pick(separators);
  refs.push(
    { kind, namespace: "p", name: `q${mark}r` },
    { kind, namespace: `p${mark}q`, name: "r" },
  );
  const like = refs.find(({ namespace }) => namespace === undefined);
  if (like !== undefined)
    refs.push({ ...like, namespace: random.pick(["undefined", "null", "_cluster", "default"]) });
  // As long as a reference can be.
  if (kind.length > 100)
    for (const last of "12") refs.push({ kind, namespace: long("s", "1"), name: long("n", last) });
  return { kinds: some, namespaces, refs: unique(refs), places, isOdd: true };
}

/** Each of them once. */
export function unique(refs: readonly ResourceRef[]): readonly ResourceRef[] {
  return [...new Map(refs.map((ref) => [referenceKey(ref), ref])).values()];
}

function plainPopulation(random: Random, claims: Capabilities, fixtures: Fixtures): Population {
  const some = [...new Set([fixtures.kind, fixtures.otherKind])];
  const names = random.pick([
    ["a", "ab", "a-b"],
    ["web", "web-1", "web-10"],
  ]);
  const namespaces = ["default", "another", undefined];
  const places = placesOf(claims, some, namespaces);
  return {
    kinds: some,
    namespaces,
    refs: random.some(cross(places, names), 12),
    places,
    isOdd: false,
  };
}

function placesOf(
  claims: Capabilities,
  some: readonly string[],
  namespaces: Population["namespaces"],
): Population["places"] {
  return some.flatMap((kind) =>
    namespaces.flatMap((namespace): Place[] =>
      namespace !== undefined
        ? [{ kind, namespace }]
        : takesClusterScope(claims, kind)
          ? [{ kind }]
          : [],
    ),
  ) as [Place, ...Place[]];
}

function cross(places: readonly Place[], names: readonly string[]): ResourceRef[] {
  return places.flatMap((place) => names.map((name) => ({ ...place, name })));
}

/** A reference as stories have it: of long fields the beginning and the end, where they differ. */
export function tellReference({ kind, name, namespace }: ResourceRef): string {
  const ref = { kind: short(kind), name: short(name) };
  return formatReference(namespace === undefined ? ref : { ...ref, namespace: short(namespace) });
}

function short(text: string): string {
  if (text.length <= 40) return text;
  const letters = [...text];
  return `${letters.slice(0, 4).join("")}…${letters.at(-1)} (${letters.length} letters)`;
}
