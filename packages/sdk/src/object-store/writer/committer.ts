/** Appends writes to the log. Those that arrive during a commit share the next one. */

import { type Clock, type Expected, nextTurn, type Written } from "../../backend/index.ts";
import { withoutEffect } from "../../backend/without-effect.ts";
import { BackendError } from "../../contract/index.ts";
import { missingAfterCreate } from "../client/history-guard.ts";
import { commitKey } from "../layout/keys.ts";
import { type LogState, revisionOf } from "../replica/log-state.ts";
import { type Change, sizeOf } from "../layout/object-codec.ts";
import { createRecord, newId, removeParts, roomIn, type StoredRecord } from "../layout/records.ts";
import type { Replica } from "../replica/replica.ts";
import type { Requests } from "../client/requests.ts";
import { Turns } from "./turns.ts";

/** What a write does to a state. */
export interface Plan {
  readonly changes: readonly Change[];
  readonly replaced?: boolean;
}

/** Plans a write against the state before its commit. It throws to refuse the write. */
export type Planner = (state: LogState) => Plan;

interface Write extends PromiseWithResolvers<Written> {
  readonly plan: Planner;
}

/** The dependencies of a Committer. */
export interface CommitterParts {
  readonly requests: Requests;
  readonly replica: Replica;
  readonly clock: Clock;
  /** Called before each commit of this handle. It rejects to refuse the queued writes. */
  readonly beforeCommit?: () => Promise<void>;
  /** Called after each commit of this handle. */
  readonly onCommitted: (position: number) => void;
}

/** Writers take turns after the second loss, so this is reached only if the system misbehaves. */
const maxLosses = 64;

/** Plans a put or remove of one resource. */
export function planChange(change: Change, expected: Expected): Planner {
  return (state) => {
    const found = state.get(change.ref);
    if (expected !== undefined && expected !== (found?.revision ?? "absent"))
      throw new BackendError("conflict", "revision mismatch: another client modified the resource");
    return { changes: [change], replaced: found !== undefined };
  };
}

/**
 * A commit is planned against the state at one position, and can only be created at the next. So
 * its preconditions hold whenever it arrives, and any other commit at that position cancels it.
 */
export class Committer {
  readonly #parts: CommitterParts;
  readonly #turns: Turns;
  #queue: Write[] = [];
  #running: Promise<void> | undefined;

  constructor(parts: CommitterParts) {
    this.#parts = parts;
    this.#turns = new Turns(parts.requests, parts.replica, parts.clock);
  }

  /** Writes that are queued together must not depend on each other. */
  write(plan: Planner): Promise<Written> {
    const write = { ...Promise.withResolvers<Written>(), plan };
    this.#queue.push(write);
    this.#running ??= this.#run();
    return write.promise;
  }

  /** Resolves when nothing is left to do. Never rejects. */
  async idle(): Promise<void> {
    await this.#running;
  }

  async #run(): Promise<void> {
    while (this.#queue.length > 0) {
      // Callers of a commit usually write again at once. Wait one turn so they share the next one.
      await nextTurn();
      try {
        await this.#commitSome();
      } catch (error) {
        // The system is unreachable. Each queued write would otherwise wait for its own timeout.
        for (const write of this.#queue.splice(0)) write.reject(withoutEffect(error));
      }
      await this.#turns.release();
    }
    this.#running = undefined;
  }

  /** Commits the writes at the front of the queue, or refuses them. */
  async #commitSome(): Promise<void> {
    const { replica, clock, beforeCommit, onCommitted } = this.#parts;
    const id = newId();
    let lostAt = 0;
    await beforeCommit?.();
    if (replica.hasFailed) await replica.refresh();
    for (let losses = 0; losses < maxLosses; losses++) {
      await this.#turns.wait();
      const began = clock.now();
      const { state } = replica;
      // After a rollback, take a new id, because two histories must not share one at a position.
      // A rollback seldom gets this far, as the driver refuses writes until the SDK has reloaded.
      if (state.position < lostAt) return;
      const batch = this.#takeBatch(state);
      if (batch.size === 0) return;
      const commit = {
        position: state.position + 1,
        id,
        history: state.id === undefined ? [] : [state.id],
        changes: [...batch.values()].flatMap(({ changes }) => changes),
      };
      replica.pending.begin(commit);
      const isCommitted = await this.#append(commit).catch((error: unknown) => {
        for (const write of batch.keys()) write.reject(error);
        throw error;
      });
      // An acknowledged commit is never withdrawn. The catch-up that passed it settles it too.
      replica.pending.settle(commit.position);
      if (isCommitted) {
        const written = { position: BigInt(commit.position), revision: revisionOf(commit) };
        for (const [write, { replaced }] of batch)
          write.resolve(replaced === undefined ? written : { ...written, replaced });
        return onCommitted(commit.position);
      }
      this.#queue = [...batch.keys(), ...this.#queue];
      lostAt = commit.position;
      // The first loss usually means only that this handle had not polled yet.
      if (losses === 0) continue;
      await this.#turns.request(id, clock.now() - began);
      await replica.catchUp();
    }
    throw new BackendError("unavailable", "other clients won every race for the log; retry");
  }

  /**
   * Takes about one object's worth of writes from the queue, and rejects those that their plan
   * refuses.
   */
  #takeBatch(state: LogState): Map<Write, Plan> {
    const batch = new Map<Write, Plan>();
    let room = roomIn(this.#parts.requests);
    let taken = 0;
    for (const write of this.#queue) {
      try {
        const plan = write.plan(state);
        for (const change of plan.changes) room -= sizeOf(change);
        if (room < 0 && batch.size > 0) break;
        batch.set(write, plan);
      } catch (refusal) {
        write.reject(refusal);
      }
      taken++;
    }
    this.#queue.splice(0, taken);
    return batch;
  }

  /**
   * Returns false if another commit has the position. An error's outcome says whether it may be in
   * the log.
   */
  async #append(commit: StoredRecord): Promise<boolean> {
    const { requests, replica } = this.#parts;
    const key = commitKey(commit.position);
    const guard = replica.verifier.guard();
    guard.canBeUndone = true;
    let isCreated = false;
    let failure: unknown;
    try {
      isCreated = await createRecord(requests, key, commit, guard);
    } catch (error) {
      if (BackendError.is(error) && error.outcome === "none" && !guard.hasRefused) throw error;
      failure = error;
    }
    // Whatever the reply was, the log decides: the object may be ours although the reply was lost,
    // and it may be worthless although it was created.
    try {
      await (isCreated ? replica.confirm(commit, guard.epoch) : replica.catchUp());
    } catch (cause) {
      const { code, reason, retryable } = BackendError.from(cause);
      throw new BackendError(code, reason, { retryable, outcome: "unknown", cause });
    }
    const winner = replica.state.idAt(commit.position);
    if (winner === commit.id) return true;
    if (winner !== undefined) {
      await removeParts(requests, key, commit);
      return false;
    }
    if (isCreated && replica.state.position < commit.position)
      throw new BackendError("unavailable", missingAfterCreate(key));
    throw failure ?? new BackendError("unavailable", `the log does not show who wrote ${key}`);
  }
}
