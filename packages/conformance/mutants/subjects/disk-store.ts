/** A subject that stores one file per resource on a simulated disk, and survives power loss. */

import {
  createSimulatedDisk,
  type SimulatedDisk,
  type StoreContext,
  type Subject,
} from "@engenho/conformance";
import { BackendError, createBackend, type StoreBackend } from "@engenho/sdk";
import type { Reached } from "../mutant.ts";
import { bodyLimit } from "./body-limit.ts";
import { type Bug, withBug } from "./bug.ts";
import { type DiskDriver, diskDriver, metaFile, pathOf } from "./disk-driver.ts";

/** Replaces disk operations with faulty ones. */
export type DiskBug = (disk: SimulatedDisk, reached: Reached) => Partial<SimulatedDisk>;

/** A bug in how the driver uses the disk. */
export type DiskDriverBug = (
  disk: SimulatedDisk,
  reached: Reached,
  inner: DiskDriver,
) => Partial<DiskDriver>;

/** The subject with a bug in how it uses its disk. */
export function onDisk(bug?: DiskBug): (reached: Reached) => Subject {
  return (reached) => diskStore({ bug, reached });
}

/** The subject with a bug in its driver. Restores are `atomic`. */
export function onDiskDriver(driverBug: DiskDriverBug): (reached: Reached) => Subject {
  return (reached) => diskStore({ driverBug, reached, isAtomic: true });
}

/** The subject with a bug in its backend. Restores are `resumable`. */
export function onDiskBackend(backendBug: Bug): (reached: Reached) => Subject {
  return (reached) => diskStore({ backendBug, reached });
}

/** Options of {@link diskStore}. */
interface DiskStoreOptions {
  readonly bug?: DiskBug | undefined;
  readonly driverBug?: DiskDriverBug | undefined;
  readonly backendBug?: Bug | undefined;
  readonly reached?: Reached;
  /** Default: restores are `resumable`. */
  readonly isAtomic?: boolean;
}

/** A disk, and the paths on it that cannot be read. */
interface Place {
  readonly disk: SimulatedDisk;
  readonly blocked: Set<string>;
}

/** An exclusive subject with one simulated disk per store. */
export function diskStore({
  bug = () => ({}),
  driverBug = () => ({}),
  backendBug = () => ({}),
  reached = () => {},
  isAtomic = false,
}: DiskStoreOptions = {}): Subject {
  const places = new Map<string, Place>();
  const locked = new Set<Place>();
  const placeOf = ({ directory }: StoreContext): Place => {
    const place = places.get(directory) ?? { disk: createSimulatedDisk(), blocked: new Set() };
    places.set(directory, place);
    return place;
  };
  const open = async (context: StoreContext): Promise<StoreBackend> => {
    const place = placeOf(context);
    if (locked.has(place))
      throw new BackendError("locked", "another handle has the store open", { verb: "open" });
    locked.add(place);
    try {
      const stepping = withSteps(place, context);
      const disk = { ...stepping, ...bug(stepping, reached) };
      const inner = diskDriver(disk, isAtomic);
      const driver = { ...inner, ...driverBug(disk, reached, inner) };
      await driver.prepare();
      const close = async (): Promise<void> => {
        locked.delete(place);
        await driver.close();
      };
      const capabilities = {
        ...bodyLimit,
        durability: "power-loss",
        sharing: "exclusive",
      } as const;
      const options = { name: "disk-store", capabilities };
      const backend = await createBackend({ ...driver, close }, options);
      return withBug(backend, backendBug, reached);
    } catch (error) {
      locked.delete(place);
      throw error;
    }
  };
  const survive = (survivor: StoreContext, disk: SimulatedDisk): Promise<StoreBackend> => {
    places.set(survivor.directory, { disk, blocked: new Set() });
    return open(survivor);
  };
  let cuts = 0;
  return {
    name: isAtomic ? "disk-store with atomic restores" : "disk-store",
    open,
    reopen: open,
    crash: (context, survivor) => survive(survivor, placeOf(context).disk.copy()),
    cutPower: (context, survivor) => {
      let state = (context.seed + cuts) | 0;
      // Alternate between the worst case and a random one, drawn from a Lehmer generator.
      const choose = (count: number): number => {
        state = Math.imul(state | 1, 48_271) & 0x7fff_ffff;
        return (state >> 8) % count;
      };
      const { disk } = placeOf(context);
      return survive(survivor, disk.losePower(cuts++ % 2 === 0 ? undefined : choose));
    },
    steps: true,
    damage: {
      truncate: (context, ref) =>
        rewrite(placeOf(context), pathOf(ref), (bytes) => bytes.slice(0, bytes.length / 2)),
      block: async (context, ref) => void placeOf(context).blocked.add(pathOf(ref)),
      // This changes the checksum. The SDK itself would notice a manifest that no longer parses.
      alter: (context, ref) =>
        rewrite(placeOf(context), pathOf(ref), (bytes) => bytes.with(0, (bytes.at(0) ?? 0) ^ 1)),
      outdate: (context) => rewrite(placeOf(context), metaFile, () => Uint8Array.of(99)),
    },
  };
}

async function rewrite(
  { disk }: Place,
  path: string,
  change: (bytes: Uint8Array) => Uint8Array,
): Promise<void> {
  await disk.write(path, change(await disk.read(path)));
  await disk.syncFile(path);
}

/**
 * Wraps a disk so that each change is a storage step, and a blocked file is unreadable until it is
 * replaced.
 */
function withSteps({ disk, blocked }: Place, { step }: StoreContext): SimulatedDisk {
  const stepping =
    <Args extends unknown[]>(
      change: (...args: Args) => Promise<void>,
      kind: "change" | "sync" = "change",
    ) =>
    (...args: Args): Promise<void> => {
      step(kind);
      return change(...args);
    };
  return {
    ...disk,
    read: async (path) => {
      if (blocked.has(path)) throw Object.assign(new Error(`EACCES: ${path}`), { code: "EACCES" });
      return await disk.read(path);
    },
    write: stepping((...args) => disk.write(...args)),
    rename: stepping(async (from, to) => {
      await disk.rename(from, to);
      blocked.delete(to);
    }),
    remove: stepping(async (path) => {
      await disk.remove(path);
      blocked.delete(path);
    }),
    makeDirectory: stepping((path) => disk.makeDirectory(path)),
    syncFile: stepping((path) => disk.syncFile(path), "sync"),
    syncDirectory: stepping((path) => disk.syncDirectory(path), "sync"),
  };
}
