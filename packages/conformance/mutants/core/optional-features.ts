/** Mutants of the optional features. */

import { inMemory } from "../subjects/bug.ts";
import type { Mutant } from "../mutant.ts";

export const optionalFeatureMutants: readonly Mutant[] = [
  {
    id: "kinds-never-forgotten",
    title: "still returns a kind from kinds() after its last resource is deleted",
    breaks: ["CORE-077"],
    make: inMemory((inner, reached) => {
      const seen = new Set<string>();
      return {
        kinds: async () => {
          reached();
          for (const kind of (await inner.kinds?.()) ?? []) seen.add(kind);
          return [...seen].sort();
        },
      };
    }),
  },
  {
    id: "selector-dropped",
    title: "declares selection but ignores label selectors",
    breaks: ["CORE-078"],
    says: /labelSelector/,
    make: inMemory((inner, reached) => ({
      list: (kind, namespace, format, { labelSelector, ...options } = {}) => {
        if (labelSelector !== undefined) reached();
        return inner.list(kind, namespace, format, options);
      },
    })),
  },
  {
    id: "position-of-newest-resource",
    title: "uses the highest position among the items as a list's position",
    breaks: ["CORE-079"],
    says: /the list after the write has position 0, but 2/,
    make: inMemory(
      (inner, reached) => ({
        capabilities: { ...inner.capabilities, position: true },
        list: async (...args) => {
          reached();
          const list = await inner.list(...args);
          const items = list.items.map((item) => ({
            ...item,
            position: item.revision.replace(/.*-/, ""),
          }));
          return {
            ...list,
            items,
            position: String(Math.max(0, ...items.map(({ position }) => Number(position)))),
          };
        },
      }),
      { capabilities: { verbs: ["apply", "get", "list", "delete", "snapshot", "restore"] } },
    ),
  },
  {
    id: "claims-kind-without-preconditions",
    title: "accepts preconditions for a kind that declares none",
    breaks: ["CORE-015"],
    says: /of a Job/,
    make: inMemory((inner, reached) => {
      reached();
      return {
        capabilities: {
          ...inner.capabilities,
          kinds: [{ kind: "*" }, { kind: "Job", preconditions: [] }],
        },
      };
    }),
  },
];
