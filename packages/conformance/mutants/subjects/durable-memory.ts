/** A durable subject that needs no disk: its stores are maps that outlive their backends. */

import { setImmediate as nextTurn } from "node:timers/promises";
import type { OutsideWriter, StoreContext, Subject } from "@engenho/conformance";
import {
  BackendError,
  createBackend,
  decodeEnvelope,
  type Driver,
  type LoadedEntry,
  referenceKey,
  type StoreBackend,
  StoreFailedError,
  type StoredEntry,
} from "@engenho/sdk";
import { bodyLimit } from "./body-limit.ts";
import { withBug } from "./bug.ts";
import type { Reached } from "../mutant.ts";

/** The data that survives a crash. */
export class Disk extends Map<string, LoadedEntry> {
  /** Extra state that a mutant persists. */
  readonly notes: Map<string, number> = new Map();
  /** Whether the `fail` hook was called. */
  isFailing = false;

  /** A crash image. */
  copy(): Disk {
    const copy = new Disk(this);
    for (const [name, note] of this.notes) copy.notes.set(name, note);
    return copy;
  }
}

/** A bug in the backend that can also access the disk. */
export type DurableBug = (
  inner: StoreBackend,
  reached: Reached,
  disk: Disk,
) => Partial<StoreBackend>;

/** A bug in the driver: in what reaches the disk, and when. */
export type DriverBug = (disk: Disk, reached: Reached) => Partial<Driver>;

/** Where a mutant of the durable subject has its bug. */
interface DurableBugs {
  readonly backend?: DurableBug;
  readonly driver?: DriverBug;
}

/** The durable subject with a bug in the backend, in the driver, or in both. */
export function durable({ backend, driver }: DurableBugs): (reached: Reached) => Subject {
  return (reached) => durableMemory(backend, driver, reached);
}

/** A durable, exclusive subject with `crash`, `fail` and `damage` hooks, and optionally a bug. */
export function durableMemory(
  bug: DurableBug = () => ({}),
  driverBug: DriverBug = () => ({}),
  reached: Reached = () => {},
): Subject {
  const disks = new Map<string, Disk>();
  const locked = new Set<Disk>();
  const open = async (disk: Disk): ReturnType<Subject["open"]> => {
    if (locked.has(disk)) throw new BackendError("locked", "it is open", { verb: "open" });
    locked.add(disk);
    disk.isFailing = false;
    const driver = { ...correctDriver(disk), ...driverBug(disk, reached) };
    const put: Driver["put"] = async (...args) => {
      if (disk.isFailing) throw new StoreFailedError("the memory has failed");
      await driver.put(...args);
    };
    const close = async (): Promise<void> => {
      locked.delete(disk);
      await driver.close();
    };
    const capabilities = { ...bodyLimit, durability: "process", sharing: "exclusive" } as const;
    return withBug(
      await createBackend(
        { ...driver, put, close },
        { name: "durable-memory", capabilities: capabilities },
      ),
      (...args) => bug(...args, disk),
      reached,
    );
  };
  const diskOf = ({ directory }: StoreContext): Disk => {
    const disk = disks.get(directory) ?? new Disk();
    disks.set(directory, disk);
    return disk;
  };
  return {
    name: "durable-memory",
    open: (context) => open(diskOf(context)),
    reopen: (context) => open(diskOf(context)),
    crash: (context, survivor) => {
      disks.set(survivor.directory, diskOf(context).copy());
      return open(diskOf(survivor));
    },
    fail: async (context) => void (diskOf(context).isFailing = true),
    damage: {
      truncate: async (context, ref) => {
        // Search by reference, because a mutant may use its own keys.
        for (const [key, entry] of diskOf(context)) {
          if (referenceKey(entry.ref) !== referenceKey(ref)) continue;
          const envelope = entry.envelope.slice(0, entry.envelope.length / 2);
          diskOf(context).set(key, { ...entry, envelope });
        }
      },
    },
    outside: async (context) => outsideWriter(diskOf(context)),
  };
}

/** Writes to the disk without notifying any backend. */
function outsideWriter(disk: Disk): OutsideWriter {
  return {
    put: async (envelope) => {
      const { ref } = decodeEnvelope(envelope);
      disk.set(referenceKey(ref), { ref, envelope });
    },
    remove: async (ref) => void disk.delete(referenceKey(ref)),
  };
}

function correctDriver(disk: Disk): Driver {
  return {
    load: async () => ({ entries: [...disk.values()] }),
    put: async (entry) => {
      await nextTurn();
      disk.set(referenceKey(entry.ref), entry);
    },
    remove: async (ref) => {
      await nextTurn();
      disk.delete(referenceKey(ref));
    },
    replaceAll: async (entries) => {
      await nextTurn();
      disk.clear();
      putAll(disk, entries);
    },
    close: async () => {},
  };
}

/** Stores entries synchronously. */
export function putAll(disk: Disk, entries: readonly StoredEntry[]): void {
  for (const entry of entries) disk.set(referenceKey(entry.ref), entry);
}
