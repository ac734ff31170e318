/** Executes validated applies and deletes against the driver. */

import {
  BackendError,
  type ApplyResult,
  type DeleteOptions,
  type ReadOptions,
  type ResourceRef,
  type Revision,
  type ValidationResult,
  type WriteOptions,
} from "../../contract/index.ts";
import { referenceKey } from "../../reference/index.ts";
import { awaitWrite, Deadline, WriteTicket } from "./await-write.ts";
import type { Driver, Expected, Written } from "../driver.ts";
import { checkEntry, driverFailure } from "./driver-calls.ts";
import { type Draft, type Entry, entryOf } from "../cache/entry.ts";
import { hintsOf, passHints, withHints } from "../hints.ts";
import type { CacheUpdater } from "../changes/cache-updater.ts";
import {
  type DriverCall,
  checkPrecondition,
  contended,
  isLostRace,
  type Planner,
  decisionOf,
} from "./plan-write.ts";
import { IndeterminateWrites } from "./indeterminate-writes.ts";
import { checkJobCollision } from "./job-collision.ts";
import { LateWrites } from "./late-writes.ts";
import type { Lifecycle } from "../lifecycle.ts";
import type { Clock } from "../async/clock.ts";
import { settledWithin } from "../async/timeout.ts";
import { pause } from "../async/sleep.ts";
import { isPending, PendingDeletes } from "./pending-deletes.ts";
import { defaultConcurrentWrites } from "./restore-entries.ts";
import { Restorer } from "./restorer.ts";
import type { WriteBasis, StoreState } from "../store-state.ts";
import { warningsOf } from "./warnings.ts";
import { WriteQueue } from "./write-queue.ts";

/** The dependencies of a Writer. */
export interface WriterParts {
  readonly driver: Driver;
  readonly state: StoreState;
  readonly updater: CacheUpdater;
  readonly lifecycle: Lifecycle;
  readonly clock: Clock;
}

/**
 * The number of attempts for a write that keeps losing races, about half a second with back-off.
 * The last attempt checks only the caller's precondition, so an unconditional write then succeeds.
 */
const maxTries = 8;

/** What the system reported about a resource. Undefined while the cache may be stale. */
type Known = "as the cache shows" | "absent" | undefined;

/** One write in progress. */
interface Write<T> {
  readonly ref: ResourceRef;
  readonly ticket: WriteTicket;
  readonly plan: Planner<T>;
  readonly basis: WriteBasis;
  readonly signal: AbortSignal | undefined;
}

/**
 * Orders the writes of one store and keeps its state in step with the driver. Writes to one
 * resource are never merged: each gets its own result, revision and event.
 */
export class Writer {
  /** Shares the queue, so that a restore runs alone. */
  readonly restorer: Restorer;
  readonly #driver: Driver;
  readonly #state: StoreState;
  readonly #updater: CacheUpdater;
  readonly #lifecycle: Lifecycle;
  readonly #clock: Clock;
  readonly #queue: WriteQueue;
  readonly #late = new LateWrites();
  readonly #deletes: PendingDeletes;
  readonly #indeterminate: IndeterminateWrites;
  readonly #closeDeadline = new Deadline();

  constructor({ driver, state, updater, lifecycle, clock }: WriterParts) {
    this.#driver = driver;
    this.#state = state;
    this.#updater = updater;
    this.#lifecycle = lifecycle;
    this.#clock = clock;
    this.#queue = new WriteQueue(driver.maxConcurrentWrites ?? defaultConcurrentWrites);
    const parts = { driver, state, updater, lifecycle, queue: this.#queue };
    this.#indeterminate = new IndeterminateWrites(parts);
    this.#deletes = new PendingDeletes({ ...parts, clock });
    this.restorer = new Restorer({
      ...parts,
      clock,
      deletes: this.#deletes,
      indeterminate: this.#indeterminate,
      closeDeadline: this.#closeDeadline,
    });
  }

  apply(draft: Draft, options: WriteOptions): Promise<ApplyResult> {
    const { ifRevision, signal } = options;
    const hinted = this.#hinted(options);
    const { ref, envelope } = draft;
    let isChecked = this.#driver.check === undefined;
    let checked: readonly string[] = [];
    return this.#write(ref, signal, (present, { isDamaged, isLastTry }) => {
      if (present !== undefined || isDamaged) this.#deletes.refuse(ref);
      checkPrecondition(present, isDamaged, ifRevision);
      checkJobCollision(draft, present);
      if (present !== undefined && !isDamaged && this.#isUnchanged(present, envelope))
        return {
          answer: (warnings): ApplyResult => ({
            ref: { ...ref },
            operation: "unchanged",
            revision: present.revision,
            ...warningsOf(warnings),
          }),
          confirms: present,
        };
      const expected = ifRevision ?? this.#expected(present, isDamaged || isLastTry);
      const entry = entryOf(draft, this.#mintRevision(envelope));
      return {
        expected,
        check: isChecked
          ? undefined
          : async () => {
              checked = await checkEntry(this.#driver, this.#lifecycle, entry);
              isChecked = true;
            },
        send: () => this.#driver.put(passHints(hinted, entry), expected, signal),
        complete: async (written): Promise<ApplyResult> => {
          const revision = await this.#updater.put(entry, written, present);
          const operation = existedBefore(written, present) ? "replaced" : "created";
          return {
            ref: { ...ref },
            operation,
            revision,
            ...warningsOf(checked, written?.warnings),
          };
        },
      };
    });
  }

  /**
   * Runs `Driver.check` in the resource's queue, so that it never overlaps a write of the same
   * resource.
   */
  validate(draft: Draft, options: ReadOptions): Promise<ValidationResult> {
    const ticket = new WriteTicket();
    const check = async (): Promise<ValidationResult> => {
      ticket.throwIfAbandoned();
      this.#lifecycle.checkAvailable();
      const ref = { ...draft.ref };
      if (this.#driver.check === undefined) return { ref };
      const entry = passHints(options, entryOf(draft, this.#mintRevision(draft.envelope)));
      return { ref, ...warningsOf(await checkEntry(this.#driver, this.#lifecycle, entry)) };
    };
    const result = this.#queue.run(referenceKey(draft.ref), () => this.#queue.limited(check));
    return awaitWrite(result, ticket, options.signal, this.#closeDeadline);
  }

  delete(ref: ResourceRef, options: DeleteOptions): Promise<void> {
    const { ifRevision, signal, wait = true, gracePeriodSeconds } = options;
    const removal = passHints(this.#hinted(options), {
      wait,
      ...(gracePeriodSeconds !== undefined && { gracePeriodSeconds }),
    });
    return this.#write(ref, signal, (present, { isDamaged, isLastTry }) => {
      if (present === undefined && !isDamaged) throw notFound();
      if (gracePeriodSeconds === undefined) this.#deletes.refuse(ref);
      checkPrecondition(present, isDamaged, ifRevision);
      const expected = ifRevision ?? this.#expected(present, isDamaged || isLastTry);
      return {
        expected,
        send: () => this.#driver.remove(ref, expected, signal, removal),
        onPending: () => this.#deletes.add(ref, present),
        complete: async (written) => {
          await this.#updater.removed(ref, written, present);
          if (!existedBefore(written, present) && !isDamaged) throw notFound();
        },
      };
    });
  }

  /**
   * Checks now whether a pending delete of the resource has finished. It does not wait for the
   * answer.
   */
  pollDelete(ref: ResourceRef): void {
    this.#deletes.pollNow(ref);
  }

  /**
   * Waits for accepted writes. Those still in flight after the time limit fail with outcome
   * `unknown`.
   */
  async close(timeoutMs: number): Promise<void> {
    this.#deletes.close();
    await settledWithin(this.#clock, this.#queue.drained(), timeoutMs);
    this.#closeDeadline.pass();
  }

  /** Queues a write. It is planned when it reaches the front, against the state at that time. */
  #write<T>(ref: ResourceRef, signal: AbortSignal | undefined, plan: Planner<T>): Promise<T> {
    const ticket = new WriteTicket();
    const queuedAt = this.#indeterminate.failedLookUps;
    const result = this.#queue.run(referenceKey(ref), async () => {
      ticket.throwIfAbandoned();
      this.#lifecycle.checkAvailable();
      if (this.#state.isIndeterminate(ref)) await this.#indeterminate.resolve(ref, queuedAt);
      if (this.#deletes.covers(ref)) await this.#deletes.update(ref);
      const basis: WriteBasis = { revision: undefined, wasRemoved: false };
      const write = { ref, ticket, plan, basis, signal };
      if (!this.#updater.canCatchUp) return await this.#execute(write);
      return await this.#state.trackingRemoval(ref, basis, () => this.#execute(write));
    });
    return awaitWrite(result, ticket, signal, this.#closeDeadline);
  }

  /**
   * Plans and sends a write. With `sync`, the cache may be stale, so it catches up before rejecting
   * a write or reporting it as unchanged, and plans again after a conflict from the driver. An
   * uncontended write needs one round trip.
   */
  async #execute<T>(write: Write<T>): Promise<T> {
    const { ref, basis, signal } = write;
    let known: Known = this.#updater.canCatchUp ? undefined : "as the cache shows";
    for (let tries = 1; ;) {
      try {
        const finish = await this.#queue.limited(() => this.#plan(write, known, tries));
        if (finish !== undefined) return await finish();
        known = await this.#find(ref, signal);
      } catch (error) {
        if (!this.#updater.canCatchUp || !write.ticket.wasSent || !isLostRace(error)) throw error;
        write.ticket.wasSent = false;
        known = await this.#find(ref, signal);
        if (known === "absent" && basis.revision === undefined) {
          // It may have been created and deleted in between. Only an up-to-date cache can show
          // that.
          await this.#updater.catchUp(signal);
          known = "as the cache shows";
        }
        const isUnchanged = this.#present(ref, known)?.revision === basis.revision;
        if (isUnchanged && !basis.wasRemoved) throw error;
        if (tries >= maxTries) throw contended(error);
        await pause(this.#clock, 2 ** tries++);
      }
    }
  }

  async #find(ref: ResourceRef, signal: AbortSignal | undefined): Promise<Known> {
    const mayExist = await this.#updater.catchUpResource(ref, signal);
    return mayExist ? "as the cache shows" : "absent";
  }

  #present(ref: ResourceRef, known: Known): Entry | undefined {
    return known === "absent" ? undefined : this.#state.cache.get(ref);
  }

  /**
   * Plans the write and calls the driver. Resolves to the remaining step, or to undefined if the
   * cache must catch up first.
   */
  async #plan<T>(
    { ref, ticket, plan, basis }: Write<T>,
    known: Known,
    tries: number,
  ): Promise<(() => Promise<T>) | undefined> {
    ticket.throwIfAbandoned();
    this.#lifecycle.checkAvailable();
    const isDamaged = this.#state.damage.covers(ref);
    const present = this.#present(ref, known);
    basis.revision = present?.revision;
    basis.wasRemoved = false;
    const isLastTry = tries >= maxTries;
    const decision = decisionOf(() => plan(present, { isDamaged, isLastTry }));
    if ("send" in decision) {
      if (decision.check !== undefined) {
        await decision.check();
        ticket.throwIfAbandoned();
        this.#lifecycle.checkAvailable();
      }
      // From now on an abort leaves the outcome unknown.
      ticket.wasSent = true;
      return await this.#send(ref, decision);
    }
    if (known === undefined) return undefined;
    if ("refusal" in decision) throw decision.refusal;
    const confirmed = await this.#confirm(decision.confirms);
    return async () => decision.answer(confirmed);
  }

  async #confirm(entry: Entry): Promise<readonly string[]> {
    const warnings: string[] = [];
    try {
      await this.#driver.confirm?.(entry, (line) => void warnings.push(line));
      return warnings;
    } catch (error) {
      throw driverFailure(this.#lifecycle, error, "none");
    }
  }

  /** Calls the driver. Resolves to a function that waits until readers see the write. */
  async #send<T>(
    ref: ResourceRef,
    { expected, send, onPending, complete }: DriverCall<T>,
  ): Promise<() => Promise<T>> {
    let written: Written | void;
    try {
      written = await send();
    } catch (error) {
      if (onPending === undefined || !isPending(error))
        throw this.#failedWrite(ref, expected, error);
      onPending();
      throw error;
    }
    return async () => {
      try {
        const result = await complete(written);
        this.#late.forget(ref);
        return result;
      } catch (error) {
        throw this.#failedWrite(ref, expected, error);
      }
    };
  }

  /**
   * Converts the error of a write that was sent, and records the write as indeterminate if it may
   * have happened.
   */
  #failedWrite(ref: ResourceRef, expected: Expected, error: unknown): BackendError {
    const failure = driverFailure(this.#lifecycle, error);
    if (failure.outcome !== "none") {
      if (this.#updater.canCatchUp) this.#late.add(ref, expected);
      this.#indeterminate.add(ref);
    }
    return failure;
  }

  /** Whether these bytes are already stored and no earlier write can still replace them. */
  #isUnchanged(present: Entry, wanted: Uint8Array): boolean {
    const { ref, revision } = present;
    return this.#state.matches(present, wanted) && !this.#late.mayReplace(ref, revision);
  }

  /** Creates a revision. Nothing has been sent yet, so an unexpected error has outcome `none`. */
  #mintRevision(envelope: Uint8Array): Revision {
    try {
      return this.#state.mintRevision(envelope);
    } catch (error) {
      throw driverFailure(this.#lifecycle, error, "none");
    }
  }

  /** Lets the driver tell the caller's condition from that of `#expected`. */
  #hinted(options: WriteOptions): WriteOptions {
    if (options.ifRevision === undefined || !this.#updater.canCatchUp) return options;
    return withHints(options, { needsCondition: hintsOf(options).needsCondition ?? true });
  }

  /**
   * The condition for an unconditional write: the cached revision if a conflict can be retried, and
   * otherwise none.
   */
  #expected(present: Entry | undefined, isUnconditional: boolean): Expected {
    if (!this.#updater.canCatchUp || isUnconditional) return undefined;
    return present?.revision ?? "absent";
  }
}

/** Whether the resource existed before the write. */
function existedBefore(written: Written | void, present: Entry | undefined): boolean {
  return written?.replaced ?? present !== undefined;
}

function notFound(): BackendError {
  return new BackendError("not_found", "the resource does not exist");
}
