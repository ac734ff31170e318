/** Applies, deletes and restores: what happens between a checked request and the driver. */

import {
  BackendError,
  type ApplyResult,
  type DeleteOptions,
  type ResourceRef,
  type RestoreOptions,
  type Revision,
  type WriteOptions,
} from "../../contract/index.ts";
import type { Steps } from "../../codec/steps.ts";
import { referenceKey } from "../../reference/index.ts";
import { awaitWrite, Deadline, Turn } from "./await-write.ts";
import {
  type Driver,
  type Expected,
  ForeignObjectError,
  StoreFailedError,
  type Written,
} from "../driver.ts";
import { checkEntries } from "./check-entries.ts";
import { equalBytes } from "../cache/bytes.ts";
import { type Draft, type Entry, entryOf } from "../cache/entry.ts";
import type { CacheUpdater } from "../changes/cache-updater.ts";
import {
  type Act,
  checkPrecondition,
  contended,
  isOvertaken,
  type Judge,
  decisionOf,
} from "./plan-write.ts";
import { IndeterminateWrites } from "./indeterminate-writes.ts";
import { InFlightWrites } from "./in-flight-writes.ts";
import type { Lifecycle } from "../lifecycle.ts";
import type { Clock } from "../async/clock.ts";
import { settledWithin } from "../async/timeout.ts";
import { pause } from "../async/sleep.ts";
import { isPending, PendingDeletes } from "./pending-deletes.ts";
import { defaultConcurrentWrites, restoreEntries } from "./restore-entries.ts";
import type { Judged, StoreState } from "../store-state.ts";
import { withoutEffect } from "../without-effect.ts";
import { WriteQueue } from "./write-queue.ts";

/** What a writer is made of. */
export interface WriterParts {
  readonly driver: Driver;
  readonly state: StoreState;
  readonly updater: CacheUpdater;
  readonly lifecycle: Lifecycle;
  readonly clock: Clock;
}

/** How often a write is judged before others have overtaken it often enough: with pauses, half a second. */
const maxTries = 8;

/** What the system was found to have of a resource; undefined as long as the cache may be behind. */
type Known = "as the cache shows" | "absent" | undefined;

/** One write on its way. */
interface Write<T> {
  readonly ref: ResourceRef;
  readonly turn: Turn;
  readonly judge: Judge<T>;
  readonly judged: Judged;
  readonly signal: AbortSignal | undefined;
}

/** Orders the writes of one store and keeps its state true to what the driver did. */
export class Writer {
  readonly #driver: Driver;
  readonly #state: StoreState;
  readonly #updater: CacheUpdater;
  readonly #lifecycle: Lifecycle;
  readonly #clock: Clock;
  readonly #queue: WriteQueue;
  readonly #inFlight = new InFlightWrites();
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
  }

  apply(draft: Draft, { ifRevision, signal }: WriteOptions): Promise<ApplyResult> {
    const { ref, envelope } = draft;
    let isChecked = this.#driver.check === undefined;
    return this.#write(ref, signal, (present, { isDamaged, insists }) => {
      checkPrecondition(present, isDamaged, ifRevision);
      if (present !== undefined && !isDamaged && this.#isUnchanged(present, envelope))
        return {
          answer: { ref: { ...ref }, operation: "unchanged", revision: present.revision },
          confirms: present,
        };
      const expected = ifRevision ?? this.#expected(present, isDamaged || insists);
      const entry = entryOf(draft, this.#mintRevision(envelope));
      return {
        expected,
        check: isChecked
          ? undefined
          : async () => {
              await this.#check(entry);
              isChecked = true;
            },
        act: () => this.#driver.put(entry, expected, signal),
        show: async (written): Promise<ApplyResult> => {
          const revision = await this.#updater.put(entry, written);
          const operation = wasThere(written, present) ? "replaced" : "created";
          return { ref: { ...ref }, operation, revision };
        },
      };
    });
  }

  delete(ref: ResourceRef, { ifRevision, signal, wait = true }: DeleteOptions): Promise<void> {
    return this.#write(ref, signal, (present, { isDamaged, insists }) => {
      if (present === undefined && !isDamaged) throw notFound();
      checkPrecondition(present, isDamaged, ifRevision);
      const expected = ifRevision ?? this.#expected(present, isDamaged || insists);
      return {
        expected,
        act: () => this.#driver.remove(ref, expected, signal, { wait }),
        begun: () => this.#deletes.add(ref, present),
        show: async (written) => {
          await this.#updater.removed(ref, written);
          if (!wasThere(written, present) && !isDamaged) throw notFound();
        },
      };
    });
  }

  /** Makes the entries that these steps give all there is. Watches are told to start over when it ends, however it ends. */
  restore(checking: Steps<readonly Entry[]>, { signal, onKept }: RestoreOptions): Promise<void> {
    const turn = new Turn();
    const result = this.#queue.exclusive(async () => {
      turn.take();
      this.#lifecycle.checkSound();
      // In its turn: revisions are minted here, after those of earlier writes.
      const entries = await this.#state.turns.run(checking);
      if (this.#driver.checkReadable !== undefined)
        await this.#driver.checkReadable({ verb: "restore" }, signal).catch((error: unknown) => {
          throw withoutEffect(error);
        });
      // What others have written decides what is left to do.
      await this.#updater.catchUp();
      await this.#checkWritten(entries, turn);
      turn.take();
      turn.wasHandedOver = true;
      this.#state.broadcaster.hold();
      try {
        await (this.#driver.replaceAll === undefined
          ? restoreEntries(entries, turn, {
              driver: this.#driver,
              updater: this.#updater,
              state: this.#state,
              deletes: this.#deletes,
              onKept,
            })
          : this.#replaceAll(this.#driver.replaceAll.bind(this.#driver), entries));
      } catch (error) {
        throw this.#driverFailure(error);
      } finally {
        this.#state.broadcaster.release("the store was restored from a snapshot");
        for (const ref of this.#state.indeterminate()) this.#indeterminate.add(ref);
      }
    });
    return awaitWrite(result, turn, signal, this.#closeDeadline);
  }

  /** Has the driver check what a restore is to write; entry by entry, what is there stays as it is. */
  async #checkWritten(entries: readonly Entry[], turn: Turn): Promise<void> {
    if (this.#driver.check === undefined) return;
    const { maxConcurrentWrites = defaultConcurrentWrites } = this.#driver;
    const written =
      this.#driver.replaceAll === undefined
        ? await this.#state.turns.run(this.#state.missing(entries))
        : entries;
    await checkEntries(written, {
      check: (entry) => this.#check(entry, entries),
      limit: maxConcurrentWrites,
      turn,
      clock: this.#clock,
    });
  }

  /** Resolves when every accepted write has ended, or when the time is up; then the rest is `unknown`. */
  async close(timeoutMs: number): Promise<void> {
    this.#deletes.close();
    await settledWithin(this.#clock, this.#queue.drained(), timeoutMs);
    this.#closeDeadline.pass();
  }

  /** Runs a write in its turn: what it does is judged by what is there then. */
  #write<T>(ref: ResourceRef, signal: AbortSignal | undefined, judge: Judge<T>): Promise<T> {
    const turn = new Turn();
    const asked = performance.now();
    const result = this.#queue.run(referenceKey(ref), async () => {
      turn.take();
      this.#lifecycle.checkSound();
      if (this.#state.isIndeterminate(ref)) await this.#indeterminate.resolve(ref, asked);
      if (this.#deletes.covers(ref)) await this.#deletes.update(ref);
      const judged: Judged = { revision: undefined, wasRemoved: false };
      const write = { ref, turn, judge, judged, signal };
      if (!this.#updater.canCatchUp) return await this.#carryOut(write);
      return await this.#state.judging(ref, judged, () => this.#carryOut(write));
    });
    return awaitWrite(result, turn, signal, this.#closeDeadline);
  }

  /**
   * Where others write too, the cache may be behind: nothing is refused and nothing answered by it before it has caught
   * up, and what the driver finds to be otherwise than expected is judged again.
   */
  async #carryOut<T>(write: Write<T>): Promise<T> {
    const { ref, judged, signal } = write;
    let known: Known = this.#updater.canCatchUp ? undefined : "as the cache shows";
    for (let tries = 1; ;) {
      try {
        const done = await this.#queue.limited(() => this.#judge(write, known, tries));
        if (done !== undefined) return await done();
        known = await this.#find(ref, signal);
      } catch (error) {
        if (!this.#updater.canCatchUp || !write.turn.wasHandedOver || !isOvertaken(error))
          throw error;
        write.turn.wasHandedOver = false;
        known = await this.#find(ref, signal);
        if (known === "absent" && judged.revision === undefined) {
          // It may have been there in between, which only the cache can tell, once it has come to that.
          await this.#updater.catchUp(signal);
          known = "as the cache shows";
        }
        const isAsJudged = this.#present(ref, known)?.revision === judged.revision;
        if (isAsJudged && !judged.wasRemoved) throw error;
        if (tries >= maxTries) throw contended(error);
        await pause(this.#clock, 2 ** tries++);
      }
    }
  }

  async #find(ref: ResourceRef, signal: AbortSignal | undefined): Promise<Known> {
    const isShown = await this.#updater.catchUpResource(ref, signal);
    return isShown ? "as the cache shows" : "absent";
  }

  #present(ref: ResourceRef, known: Known): Entry | undefined {
    return known === "absent" ? undefined : this.#state.cache.get(ref);
  }

  /** Judges, and has the driver act. Resolves to what remains, or to nothing if the cache must catch up first. */
  async #judge<T>(
    { ref, turn, judge, judged }: Write<T>,
    known: Known,
    tries: number,
  ): Promise<(() => Promise<T>) | undefined> {
    turn.take();
    this.#lifecycle.checkSound();
    const isDamaged = this.#state.damage.covers(ref);
    const present = this.#present(ref, known);
    judged.revision = present?.revision;
    judged.wasRemoved = false;
    const insists = tries >= maxTries;
    const decision = decisionOf(() => {
      if (present !== undefined || isDamaged) this.#deletes.refuse(ref);
      return judge(present, { isDamaged, insists });
    });
    if ("act" in decision) {
      if (decision.check !== undefined) {
        await decision.check();
        turn.take();
        this.#lifecycle.checkSound();
      }
      // From now on an abort leaves the outcome unknown.
      turn.wasHandedOver = true;
      return await this.#act(ref, decision);
    }
    if (known === undefined) return undefined;
    if ("refusal" in decision) throw decision.refusal;
    await this.#confirm(decision.confirms);
    return async () => decision.answer;
  }

  /** Nothing has been written by then, whatever the driver says. */
  async #check(entry: Entry, restored?: readonly Entry[]): Promise<void> {
    try {
      await this.#driver.check?.(entry, restored);
    } catch (error) {
      const { code, reason, field, retryable } = this.#driverFailure(error, "none");
      throw new BackendError(code, reason, { field, retryable, outcome: "none", cause: error });
    }
  }

  async #confirm(entry: Entry): Promise<void> {
    try {
      await this.#driver.confirm?.(entry);
    } catch (error) {
      throw this.#driverFailure(error, "none");
    }
  }

  /** Has the driver act. Resolves to what remains until readers see it. */
  async #act<T>(
    ref: ResourceRef,
    { expected, act, begun, show }: Act<T>,
  ): Promise<() => Promise<T>> {
    let written: Written | void;
    try {
      written = await act();
    } catch (error) {
      if (begun === undefined || !isPending(error)) throw this.#doubted(ref, expected, error);
      begun();
      throw error;
    }
    return async () => {
      try {
        const result = await show(written);
        this.#inFlight.forget(ref);
        return result;
      } catch (error) {
        throw this.#doubted(ref, expected, error);
      }
    };
  }

  /** The error of a write that the system may have by then, which may leave a doubt. */
  #doubted(ref: ResourceRef, expected: Expected, error: unknown): BackendError {
    const failure = this.#driverFailure(error);
    if (failure.outcome !== "none") {
      if (this.#updater.canCatchUp) this.#inFlight.add(ref, expected);
      this.#indeterminate.add(ref);
    }
    return failure;
  }

  /** Bytes that are there already, and that no earlier write can replace any more. */
  #isUnchanged({ ref, envelope, revision }: Entry, wanted: Uint8Array): boolean {
    return equalBytes(envelope, wanted) && !this.#inFlight.mayReplace(ref, revision);
  }

  /** Nothing has been sent by then, whatever a driver's mint throws. */
  #mintRevision(envelope: Uint8Array): Revision {
    try {
      return this.#state.mintRevision(envelope);
    } catch (error) {
      throw this.#driverFailure(error, "none");
    }
  }

  /** What a write without a condition expects: what it was judged by, if it can be judged again. */
  #expected(present: Entry | undefined, isAnything: boolean): Expected {
    if (!this.#updater.canCatchUp || isAnything) return undefined;
    return present?.revision ?? "absent";
  }

  /** What a driver threw, as the error of the write that met it. */
  #driverFailure(error: unknown, outcome: "none" | "unknown" = "unknown"): BackendError {
    if (error instanceof ForeignObjectError) return error;
    if (error instanceof StoreFailedError) return this.#lifecycle.fail(error);
    return BackendError.from(error, { outcome });
  }

  async #replaceAll(
    replaceAll: NonNullable<Driver["replaceAll"]>,
    entries: readonly Entry[],
  ): Promise<void> {
    try {
      await this.#updater.replaced(entries, await replaceAll(entries));
    } catch (error) {
      const mayHaveHappened = !BackendError.is(error) || error.outcome !== "none";
      if (mayHaveHappened && !(error instanceof StoreFailedError))
        await this.#updater.replacedPerhaps(error);
      throw error;
    }
  }
}

/** Whether something was there before a write. */
function wasThere(written: Written | void, present: Entry | undefined): boolean {
  return written?.replaced ?? present !== undefined;
}

function notFound(): BackendError {
  return new BackendError("not_found", "there is no such resource");
}
