/**
 * Batches concurrent writes. While the maximum number of transactions is in flight, new writes wait
 * and are then sent together. Each is a nested transaction with its own conditions, so they succeed
 * or fail independently.
 *
 * A transaction costs the cluster about the same whether it holds one write or sixty.
 */

import { nextTick } from "node:process";
import { BackendError, nextTurn } from "@engenho/sdk";
import type { Draft } from "@engenho/sdk/internal";
import { revisionIn } from "./responses.ts";
import type { EtcdClient } from "./etcd/etcd-client.ts";
import { isTooLarge } from "./etcd/etcd-error.ts";
import { groupCall, type RequestOperation, txnCall, type TxnRequest } from "./etcd/messages.ts";

/** One write and its approximate size. */
export interface GroupedWrite {
  readonly request: Draft<TxnRequest>;
  readonly bytes: number;
  /**
   * Whether it needs space. When its database is full, etcd rejects any transaction that contains
   * such a write.
   */
  readonly grows: boolean;
}

/** The result of a write. */
export interface GroupedResult {
  readonly succeeded: boolean;
  /** The revision of the enclosing transaction, shared by all writes that succeeded in it. */
  readonly revision: bigint;
  /** Whether this write was the only one in its transaction. */
  readonly isAlone: boolean;
}

/** A write that has not been sent. */
interface Waiting extends GroupedWrite {
  readonly resolve: (answer: GroupedResult) => void;
  readonly reject: (error: unknown) => void;
}

/** Half of etcd's limit of 128, which counts nested transactions and their operations together. */
const MAX_WRITES = 64;
const MAX_BYTES = 1_000_000;
/**
 * The number of transactions in flight. One that takes longer than STALLED_MS stops counting, so it
 * blocks no others.
 */
const MAX_IN_FLIGHT = 2;
const STALLED_MS = 50;

/** The write queue of one handle. */
export class WriteGroups {
  readonly #client: EtcdClient;
  #waiting: Waiting[] = [];
  #inFlight = 0;
  #isScheduled = false;
  /** Whether the last group had more than one write. */
  #lastWasGroup = false;

  constructor(client: EtcdClient) {
    this.#client = client;
  }

  /** Sends a write, alone or in a group. Rejects with the error of the whole transaction. */
  write(write: GroupedWrite): Promise<GroupedResult> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ ...write, resolve, reject });
      this.#schedule();
    });
  }

  /**
   * Sends later in this turn of the event loop. After a group, it waits for the next turn, because
   * the other callers of that group usually write again at once.
   */
  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    const send = (): void => {
      this.#isScheduled = false;
      while (this.#waiting.length > 0 && this.#inFlight < MAX_IN_FLIGHT)
        void this.#send(this.#next());
    };
    if (this.#lastWasGroup) void nextTurn().then(send);
    else nextTick(send);
  }

  /**
   * Takes the next group. Puts and deletes are never mixed, so that a full database does not reject
   * the deletes.
   */
  #next(): readonly Waiting[] {
    const grows = this.#waiting[0]?.grows;
    const group: Waiting[] = [];
    const rest: Waiting[] = [];
    let bytes = 0;
    for (const each of this.#waiting) {
      const fits = group.length < MAX_WRITES && bytes + each.bytes <= MAX_BYTES;
      if (group.length > 0 && (each.grows !== grows || !fits)) rest.push(each);
      else {
        group.push(each);
        bytes += each.bytes;
      }
    }
    this.#waiting = rest;
    this.#lastWasGroup = group.length > 1;
    return group;
  }

  async #send(writes: readonly Waiting[]): Promise<void> {
    this.#inFlight++;
    let isCounted = true;
    const releaseSlot = (): void => {
      if (!isCounted) return;
      isCounted = false;
      this.#inFlight--;
      this.#schedule();
    };
    const { clock } = this.#client;
    const stalled = clock.setTimeout(releaseSlot, STALLED_MS);
    try {
      const answers = await this.#answers(writes.map(({ request }) => request));
      for (const [index, { resolve, reject }] of writes.entries()) {
        const answer = answers[index];
        if (answer === undefined)
          reject(
            new BackendError(
              "internal",
              "etcd's response has fewer results than the request had writes",
            ),
          );
        else resolve(answer);
      }
    } catch (error) {
      if (writes.length > 1 && isTooLarge(error)) {
        // An operator may have lowered etcd's limits. Split the group, since each write may still
        // fit.
        const half = Math.ceil(writes.length / 2);
        await Promise.all([this.#send(writes.slice(0, half)), this.#send(writes.slice(half))]);
      } else for (const { reject } of writes) reject(error);
    } finally {
      clock.clearTimeout(stalled);
      releaseSlot();
    }
  }

  async #answers(requests: readonly Draft<TxnRequest>[]): Promise<readonly GroupedResult[]> {
    const [only, ...others] = requests;
    if (only !== undefined && others.length === 0) {
      const { header, succeeded } = await this.#client.callAtMostOnce(txnCall, only);
      return [{ succeeded, revision: revisionIn({ header }), isAlone: true }];
    }
    const request = { success: requests.map((txn) => ({ txn })), failure: sampleOf(requests) };
    const { header, responses } = await this.#client.callAtMostOnce(groupCall, request);
    const revision = revisionIn({ header });
    return responses.map(({ txn }) => ({
      succeeded: txn?.succeeded ?? false,
      revision,
      isAlone: false,
    }));
  }
}

/**
 * A sample operation, without its value, for the failure branch, which never runs because a group
 * has no condition. Older etcd versions check that branch but not nested transactions: for the
 * quota before 3.5.33, 3.6.14 and 3.7.1, and for write permission before 3.5.28 and 3.6.9.
 */
function sampleOf([request]: readonly Draft<TxnRequest>[]): readonly Draft<RequestOperation>[] {
  const [operation] = request?.success ?? [];
  if (operation === undefined) return [];
  return [operation.put === undefined ? operation : { put: { ...operation.put, value: [] } }];
}
