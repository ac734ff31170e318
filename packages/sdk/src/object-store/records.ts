/** Reads and writes commits and checkpoints. A large one is split over several objects. */

import { Buffer } from "node:buffer";
import { randomBytes } from "node:crypto";
import { BackendError } from "../contract/index.ts";
import { partKey } from "./keys.ts";
import {
  type Change,
  corruptObject,
  decodeObject,
  encodeObject,
  sizeOf,
  type StoredObject,
} from "./object-codec.ts";
import type { Requests } from "./requests.ts";

/** A commit or a checkpoint. */
export interface StoredRecord {
  readonly position: number;
  readonly id: string;
  /** The ids of the commits before this commit, or up to this checkpoint. The newest is last. */
  readonly history: readonly string[];
  readonly changes: readonly Change[];
}

/** Room for everything in an object but one envelope: the history and the longest reference. */
export const headerBytes: number = 32 * 1024;

/** Encoding an object of this size blocks the event loop for a few milliseconds. */
const preferredBytes = 4 * 1024 * 1024;

const parallelParts = 4;

export function newId(): string {
  return randomBytes(8).toString("hex");
}

/** How many bytes of changes go into one object, unless a single change is larger. */
export function roomIn({ maxObjectBytes }: Requests): number {
  return Math.min(preferredBytes, maxObjectBytes - headerBytes);
}

/**
 * Creates the parts of a record, if it needs any. Returns the bytes for `key`: the record exists
 * once that object does.
 */
export async function prepareRecord(
  requests: Requests,
  key: string,
  { position, id, history, changes }: StoredRecord,
): Promise<Uint8Array> {
  const groups = split(changes, roomIn(requests));
  if (groups.length <= 1) return encodeObject({ key, id, history, parts: 0, changes });
  await inParallel(groups.length, parallelParts, async (index) => {
    const part = { key: partKey(position, id, index), id, history: [], parts: 0 };
    const bytes = encodeObject({ ...part, changes: groups[index] ?? [] });
    if (await requests.create(part.key, bytes)) return;
    // Usually an earlier attempt has stored it. Otherwise the record could never be read.
    const stored = await requests.get(part.key, bytes.length);
    if (stored === undefined || Buffer.compare(stored, bytes) !== 0) throw notStored(part.key);
  });
  return encodeObject({ key, id, history, parts: groups.length, changes: [] });
}

export function notStored(key: string): BackendError {
  const problem = `the object store refused to create ${key}, but does not have it`;
  return new BackendError(
    "unavailable",
    `${problem}: retry, and check that create returns false only if the key exists`,
  );
}

/**
 * @throws BackendError `corrupt` if an object is damaged or missing. A clean-up may explain that.
 */
export async function readRecord(
  requests: Requests,
  key: string,
  position: number,
): Promise<StoredRecord> {
  const { id, history, parts, changes } = await readObject(requests, key, 0);
  const rest = await inParallel(parts, parallelParts, async (index) => {
    return (await readObject(requests, partKey(position, id, index), roomIn(requests))).changes;
  });
  return { position, id, history, changes: [changes, ...rest].flat() };
}

/**
 * Runs a task for each index below `count`, at most `limit` at once. It starts none after a
 * failure.
 */
export async function inParallel<T>(
  count: number,
  limit: number,
  task: (index: number) => Promise<T>,
): Promise<T[]> {
  const results: T[] = [];
  let next = 0;
  async function work(): Promise<void> {
    try {
      for (let index = next++; index < count; index = next++) results[index] = await task(index);
    } catch (error) {
      next = count;
      throw error;
    }
  }
  await Promise.all(Array.from({ length: Math.min(count, limit) }, work));
  return results;
}

async function readObject(
  requests: Requests,
  key: string,
  likelyBytes: number,
): Promise<StoredObject> {
  const bytes = await requests.get(key, likelyBytes);
  if (bytes === undefined) throw corruptObject(key, "is missing");
  return decodeObject(key, bytes);
}

function split(changes: readonly Change[], room: number): readonly (readonly Change[])[] {
  const groups: Change[][] = [];
  let bytes = Infinity;
  for (const change of changes) {
    const size = sizeOf(change);
    if (bytes + size > room) {
      groups.push([]);
      bytes = 0;
    }
    groups.at(-1)?.push(change);
    bytes += size;
  }
  return groups;
}
