/** Mutants that acknowledge writes from a log and move them to their files later. */

import { decodeSnapshot, encodeSnapshot, referenceKey, type StoredEntry } from "@engenho/sdk";
import {
  type DiskDriver,
  pathOf,
  removeFile,
  replaceFile,
  sealed,
  unsealed,
} from "../subjects/disk-driver.ts";
import { onDiskDriver } from "../subjects/disk-store.ts";
import type { Mutant, Reached } from "../mutant.ts";
import type { SimulatedDisk } from "@engenho/conformance";

export const writeAheadLogMutants: readonly Mutant[] = [
  {
    id: "disk-log-emptied-first",
    title: "removes its log on close before writing the logged entries to their files",
    breaks: ["DUR-008", "DUR-003", "DUR-011"],
    make: onDiskDriver(emptiesLogFirst),
  },
];

/** Holds a snapshot of the acknowledged entries that are not in their files yet. */
const logFile = "_log";

function emptiesLogFirst(
  disk: SimulatedDisk,
  reached: Reached,
  inner: DiskDriver,
): Partial<DiskDriver> {
  const logged = new Map<string, StoredEntry>();
  let last: Promise<unknown> = Promise.resolve();
  const alone = <T>(action: () => Promise<T>): Promise<T> => {
    const turn = last.then(action);
    last = turn.catch(() => {});
    return turn;
  };
  const writeToPlaces = async (): Promise<void> => {
    for (const { ref, envelope } of logged.values())
      await replaceFile(disk, pathOf(ref), sealed(envelope));
  };
  const settle = async (): Promise<void> => {
    await writeToPlaces();
    logged.clear();
    await removeFile(disk, logFile);
  };
  return {
    prepare: async () => {
      await inner.prepare();
      if (!(await disk.list("")).includes(logFile)) return;
      for (const { ref, envelope } of decodeSnapshot(unsealed(await disk.read(logFile))))
        await replaceFile(disk, pathOf(ref), sealed(envelope));
      await removeFile(disk, logFile);
    },
    put: (entry) =>
      alone(async () => {
        logged.set(referenceKey(entry.ref), entry);
        const snapshot = [...logged.values()].map(({ ref, envelope }) => ({ ref, envelope }));
        await replaceFile(disk, logFile, sealed(encodeSnapshot(snapshot)));
      }),
    remove: (...args) => alone(() => settle().then(() => inner.remove(...args))),
    replaceAll: (entries) => alone(() => settle().then(() => inner.replaceAll?.(entries))),
    close: () =>
      alone(async () => {
        if (logged.size > 0) {
          reached();
          await removeFile(disk, logFile);
          await writeToPlaces();
        }
        await inner.close();
      }),
  };
}
