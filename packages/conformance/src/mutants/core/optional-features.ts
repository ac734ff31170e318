/** Mutants of what a backend may offer beside the verbs. */

import { inMemory } from "../subjects/bug.ts";
import type { Mutant } from "../mutant.ts";

export const extraMutants: readonly Mutant[] = [
  {
    id: "kinds-never-forgotten",
    title: "names a kind whose last resource is deleted",
    breaks: ["CORE-077"],
    make: inMemory((sound, reached) => {
      const seen = new Set<string>();
      return {
        kinds: async () => {
          reached();
          for (const kind of (await sound.kinds?.()) ?? []) seen.add(kind);
          return [...seen].sort();
        },
      };
    }),
  },
  {
    id: "selector-dropped",
    title: "claims selection, and passes on no label selector",
    breaks: ["CORE-078"],
    says: /labelSelector/,
    make: inMemory((sound, reached) => ({
      list: (kind, namespace, format, { labelSelector, ...options } = {}) => {
        if (labelSelector !== undefined) reached();
        return sound.list(kind, namespace, format, options);
      },
    })),
  },
  {
    id: "position-of-newest-resource",
    title: "takes the highest position among the resources for that of a list",
    breaks: ["CORE-079"],
    says: /the list after it has the position 0, after 2/,
    make: inMemory(
      (sound, reached) => ({
        capabilities: { ...sound.capabilities, position: true },
        list: async (...args) => {
          reached();
          const list = await sound.list(...args);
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
    title: "denies preconditions for one kind, and has them",
    breaks: ["CORE-015"],
    says: /of a Job/,
    make: inMemory((sound, reached) => {
      reached();
      return {
        capabilities: {
          ...sound.capabilities,
          kinds: [{ kind: "*" }, { kind: "Job", preconditions: [] }],
        },
      };
    }),
  },
];
