/** Mutants that resume a watch from a cursor that their change history does not cover. */

import { createInMemoryBackend, type Cursor, type StoreBackend } from "@engenho/sdk";
import type { Subject } from "@engenho/conformance";
import type { Mutant, Reached } from "../mutant.ts";
import { bodyLimit } from "../subjects/body-limit.ts";
import { inMemory, withBug } from "../subjects/bug.ts";
import { opening } from "../subjects/watch-bug.ts";

export const historyMutants: readonly Mutant[] = [
  {
    id: "watch-resumes-after-trim",
    title:
      "resumes from the oldest remaining change after its history was trimmed, without a reset",
    breaks: ["WATCH-039"],
    says: /resumed from the cursor of a list/,
    make: resumesAfterTrim,
  },
  {
    id: "cursors-without-run-id",
    title:
      "uses a position counter as its cursor, which restarts at zero when the store is opened again",
    breaks: ["WATCH-040"],
    says: /was not reset/,
    make: inMemory(
      opening(async (inner, [kind, namespace, format, options], reached) => {
        const position = /-(\d+)$/.exec(String(options?.since))?.[1];
        if (position === undefined) return inner.watch(kind, namespace, format, options);
        // The SDK's cursors are `<run id>-<position>`.
        const since = (await currentCursor(inner)).replace(/\d+$/, position) as Cursor;
        if (since !== options?.since) reached();
        return inner.watch(kind, namespace, format, { ...options, since });
      }),
    ),
  },
];

async function currentCursor(backend: StoreBackend): Promise<Cursor> {
  return (await backend.list("ConfigMap", undefined, "native")).cursor;
}

function resumesAfterTrim(reached: Reached): Subject {
  const backends = new Map<string, StoreBackend>();
  const oldestCursors = new Map<string, Cursor>();
  return {
    name: "in-memory",
    open: async ({ directory }) => {
      const backend = await createInMemoryBackend({ capabilities: bodyLimit });
      backends.set(directory, backend);
      const bug = opening((inner, [kind, namespace, format, options]) => {
        const oldest = oldestCursors.get(directory);
        if (oldest === undefined || options?.since === undefined)
          return inner.watch(kind, namespace, format, options);
        reached();
        return inner.watch(kind, namespace, format, { ...options, since: oldest });
      });
      return withBug(backend, bug, reached);
    },
    compact: async ({ directory }) => {
      const backend = backends.get(directory);
      if (backend !== undefined) oldestCursors.set(directory, await currentCursor(backend));
    },
  };
}
