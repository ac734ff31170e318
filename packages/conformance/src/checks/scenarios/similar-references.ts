/** Finds the references that a careless key scheme would confuse with a given one. */

import { referenceKey, type ResourceRef } from "@engenho/sdk";
import { percentDecoded } from "../percent-decoded.ts";

type Fields = readonly [kind: string, namespace: string, name: string];

const separators = ["/", ":", "::", ".", "-", "_", "|", " ", "%2F", ",", "#", "\t", ""];

/**
 * Each way to confuse references, with the key that it gives a reference. The closest likeness
 * comes first.
 */
const schemes: readonly (readonly [likeness: string, key: (fields: Fields) => string])[] = [
  ["differs only in case", (fields) => fields.join("\0").toLowerCase()],
  ["differs only in Unicode normalization", (fields) => fields.join("\0").normalize("NFKC")],
  ["differs only in percent-encoding", (fields) => percentDecoded(fields.join("\0"))],
  ["differs only in spaces", (fields) => fields.map((field) => field.trim()).join("\0")],
  ...separators.flatMap((separator) =>
    [0, 1, 2].flatMap((first) =>
      [1, 2].map((stride) => {
        const key = (fields: Fields): string =>
          [0, 1, 2].map((i) => fields[(first + i * stride) % 3]).join(separator);
        return [
          `is equal if the fields are joined with ${JSON.stringify(separator)}`,
          key,
        ] as const;
      }),
    ),
  ),
  [
    "differs only after the first 100 characters of a field",
    (fields) => fields.map((field) => field.slice(0, 100)).join("\0"),
  ],
  [
    "differs only before the last 100 characters of a field",
    (fields) => fields.map((field) => field.slice(-100)).join("\0"),
  ],
  ["differs only in its namespace", ([kind, , name]) => `${kind}\0${name}`],
];

/** The most similar of the other references, and what they have in common with this one. */
export function mostSimilar(
  ref: ResourceRef,
  others: readonly ResourceRef[],
): { readonly refs: readonly ResourceRef[]; readonly likeness: string } | undefined {
  const candidates = others.filter((other) => referenceKey(other) !== referenceKey(ref));
  for (const [likeness, key] of schemes) {
    const own = key(fieldsOf(ref));
    const refs = candidates.filter((other) => key(fieldsOf(other)) === own);
    if (refs.length > 0) return { refs, likeness };
  }
  return undefined;
}

function fieldsOf({ kind, namespace = "", name }: ResourceRef): Fields {
  return [kind, namespace, name];
}
