/** Reads and writes commits and checkpoints. A large one is split over several objects. */

import { Buffer } from "node:buffer";
import { randomBytes } from "node:crypto";
import { withoutEffect } from "../../backend/without-effect.ts";
import { BackendError } from "../../contract/index.ts";
import { HistoryGuard, missingAfterCreate, type Reader } from "../client/history-guard.ts";
import { partKey } from "./keys.ts";
import {
  type Change,
  corruptObject,
  decodeObject,
  encodeObject,
  sizeOf,
  type StoredObject,
} from "./object-codec.ts";
import type { Requests } from "../client/requests.ts";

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
 * Creates the parts of a record, if it needs any, and then `key`: the record exists once that
 * object does. If it is refused, the parts are removed again.
 *
 * @returns The result of `create` for `key`.
 */
export async function createRecord(
  requests: Requests,
  key: string,
  record: StoredRecord,
  guard?: HistoryGuard,
): Promise<boolean> {
  const { id, history, changes } = record;
  const { epoch } = requests;
  const parts = partsOf(requests, record);
  const head = { key, id, history, parts: parts.length, changes: parts.length > 0 ? [] : changes };
  try {
    if (parts.length > 0) {
      await createParts(requests, parts);
      // Even without a failure: a record without one of its parts would make the store corrupt.
      guard?.require((reader) => findMissingPart(reader, parts));
    }
    return await requests.create(key, encodeObject(head), guard);
  } catch (error) {
    const { code, outcome } = BackendError.from(error);
    // If that reply is the only failure, no earlier attempt can still create the record.
    const isFull = code === "no_space" && requests.epoch === epoch + 1;
    // On a silent server, the caller would wait as long again for nothing.
    if (isFull || (outcome === "none" && code !== "timeout"))
      await removeParts(requests, key, record);
    throw error;
  }
}

/**
 * Frees the space of a record that was refused, or has lost its key to another. If its parts had
 * filled the server, no clean-up could run. Never rejects, because a clean-up removes what is left.
 */
export async function removeParts(
  requests: Requests,
  key: string,
  record: StoredRecord,
): Promise<void> {
  // It may exist all the same: as a stray commit, or because a full etcd stores what it refuses.
  const guard = new HistoryGuard(async (reader) => {
    const stored = await reader.get(key);
    return stored && decodeObject(key, stored).id === record.id ? `${key} exists` : undefined;
  });
  const keys = partsOf(requests, record).map((part) => part.key);
  await requests.remove(keys, guard).catch(() => {});
}

function partsOf(requests: Requests, record: StoredRecord): readonly StoredObject[] {
  const { position, id } = record;
  const groups = split(record.changes, roomIn(requests));
  if (groups.length <= 1) return [];
  return groups.map((changes, index) => {
    return { key: partKey(position, id, index), id, history: [], parts: 0, changes };
  });
}

async function createParts(requests: Requests, parts: readonly StoredObject[]): Promise<void> {
  const started: Promise<void>[] = [];
  try {
    await requests.inParallel(parts.length, parallelParts, (index) => {
      const creating = createPart(requests, parts[index] as StoredObject);
      started.push(creating);
      return creating;
    });
  } catch (error) {
    // A part in flight could otherwise arrive after its removal.
    await Promise.allSettled(started);
    throw withoutEffect(error);
  }
}

async function createPart(requests: Requests, part: StoredObject): Promise<void> {
  const bytes = encodeObject(part);
  if (await requests.create(part.key, bytes)) return;
  // Usually an earlier attempt has stored it. Otherwise the record could never be read.
  const stored = await requests.get(part.key, bytes.length);
  if (stored === undefined || Buffer.compare(stored, bytes) !== 0) throw notStored(part.key);
}

async function findMissingPart(
  reader: Reader,
  parts: readonly StoredObject[],
): Promise<string | undefined> {
  const prefix = parts[0]?.key.replace(/-0$/, "") ?? "";
  const listed = new Set(await reader.list(prefix, (keys) => keys.length >= parts.length));
  const missing = parts.find(({ key }) => !listed.has(key));
  return missing && missingAfterCreate(missing.key);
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
  const rest = await requests.inParallel(parts, parallelParts, async (index) => {
    return (await readObject(requests, partKey(position, id, index), roomIn(requests))).changes;
  });
  return { position, id, history, changes: [changes, ...rest].flat() };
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
