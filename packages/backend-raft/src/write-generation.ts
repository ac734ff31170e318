/** Writes a whole generation in transactions that fit etcd's limits. */

import { BackendError, type StoredEntry } from "@engenho/sdk";
import type { Draft } from "@engenho/sdk/internal";
import type { EtcdClient } from "./etcd/etcd-client.ts";
import { type Compare, type RequestOperation, txnCall } from "./etcd/messages.ts";
import type { Layout } from "./layout.ts";
import { revisionOf } from "./read-entry.ts";
import { newOperationId, writeValue } from "./stored-value.ts";

/** etcd's own limits are 128 operations (`--max-txn-ops`) and 1.5 MiB (`--max-request-bytes`). */
const MAX_OPERATIONS = 128;
const MAX_BYTES = 1_200_000;
/** The number of transactions in flight. */
const LANES = 4;

/** The generation to write and the condition for writing it. */
export interface GenerationPlan {
  readonly client: EtcdClient;
  readonly layout: Layout;
  /** The new generation's id. */
  readonly id: string;
  /** Holds as long as no other restore has completed. */
  readonly guard: Draft<Compare>;
}

/** A generation that was written. */
export interface WrittenGeneration {
  readonly id: string;
  /** Its entries with their revisions, or undefined if a retry made the revisions uncertain. */
  readonly entries: readonly StoredEntry[] | undefined;
}

/**
 * Writes the entries. They are not visible yet, so a transaction with a lost response is simply
 * sent again. No transaction is in flight when this function returns or throws.
 *
 * @returns Undefined if the guard failed.
 */
export async function writeGeneration(
  plan: GenerationPlan,
  entries: readonly StoredEntry[],
): Promise<WrittenGeneration | undefined> {
  const batches = batchesOf(plan, entries);
  const written: StoredEntry[] = [];
  let holds = true;
  let isSure = true;
  const lane = async (): Promise<void> => {
    for (let next = batches.next(); holds && next.done !== true; next = batches.next()) {
      const request = { compare: [plan.guard], success: next.value.puts };
      const { client } = plan;
      const { succeeded, header } = await client.callAtMostOnce(txnCall, request).catch(() => {
        // The unanswered transaction may be applied after the retry, and change the revisions
        // again.
        isSure = false;
        return client.retryingCall(txnCall, request);
      });
      if (!succeeded || header === undefined) holds = false;
      else {
        const revision = revisionOf(header.revision);
        for (const entry of next.value.entries) written.push({ ...entry, revision });
      }
    }
  };
  const stopping = (error: unknown): never => {
    holds = false;
    throw error;
  };
  const lanes = Array.from({ length: LANES }, () => lane().catch(stopping));
  await Promise.allSettled(lanes);
  await Promise.all(lanes);
  return holds ? { id: plan.id, entries: isSure ? written : undefined } : undefined;
}

/** What one transaction writes. */
interface Batch {
  readonly entries: StoredEntry[];
  readonly puts: Draft<RequestOperation>[];
}

function* batchesOf(
  { layout, id }: GenerationPlan,
  entries: readonly StoredEntry[],
): Generator<Batch, void> {
  let batch: Batch = { entries: [], puts: [] };
  let size = 0;
  for (const entry of entries) {
    const { ref, envelope } = entry;
    const key = layout.resource(id, ref);
    const value = writeValue(newOperationId(), envelope);
    checkSize(key, envelope);
    const bytes = key.length + envelope.length + PUT_OVERHEAD;
    const { length } = batch.puts;
    if (length === MAX_OPERATIONS || (length > 0 && size + bytes > MAX_BYTES)) {
      yield batch;
      batch = { entries: [], puts: [] };
      size = 0;
    }
    batch.entries.push(entry);
    batch.puts.push({ put: { key, value } });
    size += bytes;
  }
  if (batch.puts.length > 0) yield batch;
}

/** The bytes that a put needs in addition to its key and envelope. */
const PUT_OVERHEAD = 40;
/** The bytes that a request needs in addition to the envelope and two copies of the key. */
export const REQUEST_OVERHEAD = 1_024;
const MAX_REQUEST_BYTES = 1.5 * 1024 * 1024;

/** @throws BackendError `too_large`, before anything is sent. */
export function checkSize(key: Uint8Array, envelope: Uint8Array): void {
  if (2 * key.length + envelope.length + REQUEST_OVERHEAD <= MAX_REQUEST_BYTES) return;
  throw new BackendError(
    "too_large",
    "the encoded resource exceeds etcd's request limit of 1.5 MiB",
  );
}
