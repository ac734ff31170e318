/** Writers that run for a fixed time. */

import { join } from "node:path";
import { createFsBackend, type FsBackendOptions } from "@engenho/backend-fs";
import { callAll } from "@engenho/sdk/internal";
import type { Contestant, Size } from "../../src/bench-case.ts";
import { freshBodies } from "../../src/bodies.ts";
import { makeDirectory } from "./directories.ts";
import { whenFilesAreWritten } from "./when-files-are-written.ts";

/** The duration, and the number of intervals that it is divided into. */
export interface Time {
  readonly seconds: Readonly<Record<Size, number>>;
  readonly parts: Readonly<Record<Size, number>>;
}

const writers = 64;

/**
 * 64 continuous writers, in a new namespace for each round.
 *
 * @param of Computes the round's figure from the rates of its intervals.
 */
export function writingFor(
  name: string,
  { seconds, parts }: Time,
  options: Omit<FsBackendOptions, "root">,
  of: (rates: readonly number[]) => number,
): Contestant {
  return {
    name,
    open: async (_, size) => {
      const store = await createFsBackend({ root: join(makeDirectory(), "store"), ...options });
      let figure = 0;
      let namespace = "";
      return {
        before: async (round) => {
          namespace = `round${round}`;
          const first = freshBodies(writers, namespace);
          await callAll(first, writers, ({ bytes }) => store.apply("native", bytes));
        },
        run: async () => {
          const slots = parts[size];
          const slot = seconds[size] / slots;
          const counts = Array.from({ length: slots }, () => 0);
          const begun = performance.now();
          const slotNow = (): number => Math.floor((performance.now() - begun) / 1000 / slot);
          const client = async (): Promise<void> => {
            while (slotNow() < slots) {
              for (const { bytes } of freshBodies(1, namespace)) await store.apply("native", bytes);
              const at = slotNow();
              if (at < slots) counts[at] = (counts[at] ?? 0) + 1;
            }
          };
          await Promise.all(Array.from({ length: writers }, client));
          figure = of(counts.map((count) => count / slot));
        },
        after: () => whenFilesAreWritten(store),
        figure: () => figure,
        close: () => store.close(),
      };
    },
  };
}
