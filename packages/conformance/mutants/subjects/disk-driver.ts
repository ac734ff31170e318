/**
 * A driver with one file per resource on a simulated disk. It has checksums, a layout version and
 * atomic restores.
 */

import {
  BackendError,
  checkReference,
  type DamagedEntry,
  decodeEnvelope,
  decodeSnapshot,
  type Driver,
  encodeSnapshot,
  type LoadedEntry,
  type LoadedStore,
  referenceKey,
  type ResourceRef,
  type StoredEntry,
} from "@engenho/sdk";
import type { SimulatedDisk } from "@engenho/conformance";

/** A driver with a preparation step that runs before `load`. */
export interface DiskDriver extends Driver {
  /** Creates the store if it is missing, and finishes a restore that a crash interrupted. */
  prepare(): Promise<void>;
}

/** Holds the store's layout version. */
export const metaFile = "_meta";
/** Holds the snapshot of a restore that is committed but may be incomplete. */
export const intentFile = "_intent";
/** The suffix of a file while it is being written. No encoded reference contains a plus sign. */
export const temporarySuffix = "+new";
const version = Uint8Array.of(1);

/** The file of a resource. */
export function pathOf(ref: ResourceRef): string {
  return `r-${encodeURIComponent(referenceKey(ref))}`;
}

/** Whether a path is a resource's file or temporary file. */
export function isResource(path: string): boolean {
  return path.startsWith("r-");
}

/** The correct driver. With `isAtomic` it has `replaceAll`. */
export function diskDriver(disk: SimulatedDisk, isAtomic: boolean): DiskDriver {
  const put = (entry: StoredEntry): Promise<void> =>
    replaceFile(disk, pathOf(entry.ref), sealed(entry.envelope));
  return {
    prepare: async () => {
      await checkVersion(disk);
      await redoRestore(disk);
    },
    load: () => loadFiles(disk),
    put,
    remove: (ref) => removeFile(disk, pathOf(ref)),
    close: async () => {},
    ...(isAtomic && {
      replaceAll: async (entries) => {
        const snapshot = entries.map(({ ref, envelope }) => ({ ref, envelope }));
        await replaceFile(disk, intentFile, sealed(encodeSnapshot(snapshot)));
        await redoRestore(disk);
      },
    }),
  };
}

/** Writes a temporary file, syncs it, renames it, and syncs the directory. */
export async function replaceFile(
  disk: SimulatedDisk,
  path: string,
  bytes: Uint8Array,
): Promise<void> {
  await disk.write(`${path}${temporarySuffix}`, bytes);
  await disk.syncFile(`${path}${temporarySuffix}`);
  await disk.rename(`${path}${temporarySuffix}`, path);
  await disk.syncDirectory("");
}

/** Removes a file if it is there. */
export async function removeFile(disk: SimulatedDisk, path: string): Promise<void> {
  if (!(await disk.list("")).includes(path)) return;
  await disk.remove(path);
  await disk.syncDirectory("");
}

/** Rejects an unknown layout version, or writes the current one to a new store. */
export async function checkVersion(disk: SimulatedDisk): Promise<void> {
  if (!(await disk.list("")).includes(metaFile)) return replaceFile(disk, metaFile, version);
  const [found] = await disk.read(metaFile);
  if (found !== version[0])
    throw new BackendError("unsupported", `the store has version ${found}`, { verb: "open" });
}

/** Completes a committed restore. It is idempotent, and removes the intent file last. */
export async function redoRestore(disk: SimulatedDisk): Promise<void> {
  if (!(await disk.list("")).includes(intentFile)) return;
  await applySnapshot(disk, unsealed(await disk.read(intentFile)));
  await removeFile(disk, intentFile);
}

/** Replaces all resource files with the snapshot's entries. */
export async function applySnapshot(disk: SimulatedDisk, snapshot: Uint8Array): Promise<void> {
  const entries = decodeSnapshot(snapshot);
  for (const { ref, envelope } of entries) await replaceFile(disk, pathOf(ref), sealed(envelope));
  const kept = new Set(entries.map(({ ref }) => pathOf(ref)));
  for (const path of await resourceFiles(disk)) if (!kept.has(path)) await removeFile(disk, path);
}

/** Loads the readable entries, and reports the others as damaged. */
export async function loadFiles(
  disk: SimulatedDisk,
  read: (path: string) => Promise<Uint8Array> = async (path) => unsealed(await disk.read(path)),
): Promise<LoadedStore> {
  const entries: LoadedEntry[] = [];
  const damaged: DamagedEntry[] = [];
  for (const path of await resourceFiles(disk)) {
    try {
      const envelope = await read(path);
      entries.push({ ref: checkReference(decodeEnvelope(envelope).ref), envelope });
    } catch (error) {
      damaged.push({ where: path, reason: String(error), known: referenceAt(path) });
    }
  }
  return { entries, damaged };
}

async function resourceFiles(disk: SimulatedDisk): Promise<readonly string[]> {
  const names = await disk.list("");
  return names.filter((name) => isResource(name) && !name.endsWith(temporarySuffix));
}

/** The reference encoded in a file name. */
function referenceAt(path: string): DamagedEntry["known"] {
  const [kind, namespace, name] = decodeURIComponent(path.slice(2)).split("\0");
  return { kind, namespace: namespace === "" ? null : namespace, name };
}

/** Prefixes the bytes with their checksum. */
export function sealed(bytes: Uint8Array): Uint8Array {
  const file = new Uint8Array(4 + bytes.length);
  new DataView(file.buffer).setUint32(0, checksum(bytes));
  file.set(bytes, 4);
  return file;
}

/** Verifies and removes the checksum. */
export function unsealed(file: Uint8Array): Uint8Array {
  const bytes = file.subarray(4);
  const stored =
    file.length < 4 ? undefined : new DataView(file.buffer, file.byteOffset).getUint32(0);
  if (stored !== checksum(bytes)) throw new BackendError("corrupt", "checksum mismatch");
  return bytes;
}

/** FNV-1a, 32 bits. */
function checksum(bytes: Uint8Array): number {
  let hash = 0x811c9dc5;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash >>> 0;
}
