/** Loads the current generation at a single revision. */

import { status } from "@grpc/grpc-js";
import {
  BackendError,
  type DamagedEntry,
  type LoadedEntry,
  type LoadedStore,
  type Position,
  type StoredEntry,
} from "@engenho/sdk";
import type { Draft } from "@engenho/sdk/internal";
import type { EtcdClient } from "./etcd/etcd-client.ts";
import { isServiceError } from "./etcd/etcd-error.ts";
import { type Compare, compareTarget, type KeyValue, rangeCall, txnCall } from "./etcd/messages.ts";
import type { KeyRange, Layout } from "./layout.ts";
import { readEntry } from "./read-entry.ts";
import { keyAfter } from "./remove-keys.ts";

/** A generation named by the pointer key. */
export interface Generation {
  readonly id: string;
  /** The pointer's mod revision. If that changes, the store has been restored since. */
  readonly revision: bigint;
}

/** The current generation at a revision. */
export interface CurrentGeneration {
  readonly generation: Generation;
  readonly position: Position;
}

/** How many times a load starts when its revision keeps being compacted. */
const ATTEMPTS = 3;
/** The target size of one page. A single etcd value can be 1.5 MiB. */
const PAGE_BYTES = 4 * 1024 * 1024;
const FIRST_PAGE = 16;
const LARGEST_PAGE = 1024;
/** The factor by which a page shrinks after a timeout. */
const SHRINK_FACTOR = 8;

/**
 * Loads all resources of the current generation, creating an empty store if there is none. If the
 * signal aborts, it requests no more pages and rejects with the signal's reason.
 */
export async function loadGeneration(
  client: EtcdClient,
  layout: Layout,
  signal?: AbortSignal,
): Promise<LoadedStore & CurrentGeneration> {
  for (let attempt = 1; ; attempt++) {
    const { generation, position } = await currentGeneration(client, layout);
    try {
      const entries: LoadedEntry[] = [];
      const damaged: DamagedEntry[] = [];
      for await (const kv of keysOf(client, layout.generation(generation.id), position, signal)) {
        const found = readEntry(kv, { layout, generation: generation.id });
        if (found === undefined) continue;
        if ("where" in found) damaged.push(found);
        else entries.push(found);
      }
      return { entries, damaged, position, generation };
    } catch (error) {
      if (!isCompacted(error) || attempt === ATTEMPTS) throw error;
    }
  }
}

/**
 * Loads one kind at an earlier revision. Returns undefined if that state is gone or has a damaged
 * entry.
 */
export async function loadKindAt(
  client: EtcdClient,
  layout: Layout,
  kind: string,
  { generation, position }: CurrentGeneration,
  signal: AbortSignal | undefined,
): Promise<readonly StoredEntry[] | undefined> {
  if (position < generation.revision) return undefined;
  const entries: StoredEntry[] = [];
  try {
    for await (const kv of keysOf(client, layout.kind(generation.id, kind), position, signal)) {
      const found = readEntry(kv, { layout, generation: generation.id });
      if (found === undefined) continue;
      if ("where" in found) return undefined;
      entries.push(found);
    }
    return entries;
  } catch (error) {
    if (isCompacted(error)) return undefined;
    throw error;
  }
}

function isCompacted(error: unknown): boolean {
  return isServiceError(error) && /compacted/.test(error.details);
}

/** Reads the current generation, creating an empty one if there is none. */
export async function currentGeneration(
  client: EtcdClient,
  layout: Layout,
): Promise<CurrentGeneration> {
  const key = layout.pointer;
  for (;;) {
    const { header, kvs } = await client.retryingCall(rangeCall, { key });
    const [pointer] = kvs;
    if (pointer !== undefined && header !== undefined)
      return { generation: generationIn(pointer), position: header.revision };
    // If another handle creates the pointer first, the next iteration uses its generation.
    const id = newGenerationId(header?.revision ?? 0n);
    await client.retryingCall(txnCall, {
      compare: [{ target: compareTarget.created, key, createRevision: 0n }],
      success: [{ put: { key, value: [new TextEncoder().encode(id)] } }],
    });
  }
}

/**
 * A transaction condition that holds while a generation is current. It tests the id, which is
 * random, because the pointer of another cluster's store can have the same revision.
 */
export function isCurrent({ pointer: key }: Layout, { id }: Generation): Draft<Compare> {
  return { target: compareTarget.value, key, value: Buffer.from(id) };
}

/**
 * A unique generation id that sorts after every generation that was current up to
 * `pointerRevision`.
 */
export function newGenerationId(pointerRevision: bigint): string {
  const random = Buffer.from(crypto.getRandomValues(new Uint8Array(8)));
  return `${pointerRevision.toString(16).padStart(16, "0")}-${random.toString("hex")}`;
}

function generationIn({ key, value, modRevision }: KeyValue): Generation {
  const id = new TextDecoder().decode(value);
  if (/^[0-9a-f]{16}-[0-9a-f]{16}$/.test(id)) return { id, revision: modRevision };
  const where = new TextDecoder().decode(key);
  throw new BackendError("corrupt", `the key ${where} does not hold a valid generation id`);
}

/**
 * Reads a range in pages. The page size adapts to the size of the values, and shrinks after a
 * timeout. A slow link needs no smaller pages, because a response may take as long as it arrives.
 */
async function* keysOf(
  client: EtcdClient,
  { key: start, rangeEnd }: KeyRange,
  position: Position,
  signal: AbortSignal | undefined,
): AsyncGenerator<KeyValue, void> {
  let key = start;
  for (let limit = FIRST_PAGE, more = true; more;) {
    signal?.throwIfAborted();
    const request = { key, rangeEnd, limit: BigInt(limit), revision: position };
    const page = await client
      .retryingCall(rangeCall, request, 1, { signal })
      .catch((error: unknown) => {
        signal?.throwIfAborted();
        if (limit === 1 || !isDeadlineExceeded(error)) throw error;
      });
    if (page === undefined) {
      limit = Math.ceil(limit / SHRINK_FACTOR);
      continue;
    }
    yield* page.kvs;
    const last = page.kvs.at(-1);
    more = page.more && last !== undefined;
    if (last === undefined) return;
    key = keyAfter(last.key);
    const bytes = page.kvs.reduce((sum, { value }) => sum + value.length + 100, 0);
    limit = Math.max(1, Math.min(LARGEST_PAGE, Math.floor((PAGE_BYTES * page.kvs.length) / bytes)));
  }
}

function isDeadlineExceeded(error: unknown): boolean {
  return isServiceError(error) && error.code === status.DEADLINE_EXCEEDED;
}
