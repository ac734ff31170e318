/** References that collide if a store joins their fields into one key without escaping. */

import type { ResourceRef } from "@engenho/sdk";

/** Common key separators. */
const separators = ["/", ":", "::", ".", "-", "_", "|", " ", "%2F", ",", "#", "\t"];

type Field = "kind" | "namespace" | "name";

/** The orders in which a store may join the fields. */
const orders: readonly (readonly [Field, Field, Field])[] = [
  ["kind", "namespace", "name"],
  ["kind", "name", "namespace"],
  ["namespace", "kind", "name"],
  ["namespace", "name", "kind"],
  ["name", "kind", "namespace"],
  ["name", "namespace", "kind"],
];

/** Strings that stores use, by accident or on purpose, for a missing namespace. */
const standIns = ["undefined", "null", "_cluster", "-", "_", "default", "none", "cluster", "None"];

/** References that must be stored separately. */
type Group = readonly [ResourceRef, ...ResourceRef[]];

/**
 * The maximum length of a field, which exceeds what most file systems and databases allow in a
 * name.
 */
const longest = 253;

/**
 * Groups of distinct references. Some naive key scheme gives all members of a group the same key.
 */
export const collidingReferences: readonly Group[] = [
  ...separators.flatMap((between) => orders.map((order) => joinedAlike(order, between))),
  // A store may join the fields of a long reference before hashing it.
  ...["", "/", ":", "|"].map((between) =>
    joinedAlike(["kind", "namespace", "name"], between, "d".repeat(250)),
  ),
  ...separators.map((between): Group => [
    { kind: `Joined${between}a`, name: "b" },
    { kind: "Joined", name: `a${between}b` },
  ]),
  [
    { kind: "Absent", name: "x" },
    ...standIns.map((namespace) => ({ kind: "Absent", namespace, name: "x" })),
  ],
  ...["x", "\u{1f600}", "%"].map(longAlike),
  // A store may fold case or normalise a name before hashing it.
  [folded("e"), ...["E", "\u00e9", "e\u0301", "e "].map(folded)],
  [
    { kind: "Case", namespace: "a", name: "x" },
    { kind: "CASE", namespace: "a", name: "x" },
    { kind: "Case", namespace: "A", name: "x" },
  ],
  // A column or a parser may read a field as a number.
  [
    { kind: "Number", namespace: "1", name: "1" },
    { kind: "Number", namespace: "01", name: "1" },
    { kind: "Number", namespace: "1", name: "01" },
  ],
];

/** References that become equal when their fields are truncated at either end. */
function longAlike(character: string): Group {
  const filling = character.repeat(longest - 1);
  const refsOf = (long: string): Group => [
    { kind: "Long", name: long },
    { kind: "Long", namespace: long, name: "x" },
    { kind: long, name: "x" },
  ];
  const others = [`b${filling}`, `${filling}a`, `${filling}b`];
  return [...refsOf(`a${filling}`), ...others.flatMap(refsOf)];
}

/** Three references that read `A·b·a·d` when their fields are joined in this order. */
function joinedAlike(
  [first, second, third]: readonly [Field, Field, Field],
  between: string,
  end = "d",
): Group {
  const start = `In-${first}-${second}`;
  const refOf = (a: string, b: string, c: string): ResourceRef => {
    const fields = { [first]: a, [second]: b, [third]: c } as Record<Field, string>;
    return { kind: fields.kind, namespace: fields.namespace, name: fields.name };
  };
  return [
    refOf(`${start}${between}b`, "a", end),
    refOf(start, `b${between}a`, end),
    refOf(start, "b", `a${between}${end}`),
  ];
}

function folded(end: string): ResourceRef {
  return { kind: "Folded", name: "n".repeat(250) + end };
}
