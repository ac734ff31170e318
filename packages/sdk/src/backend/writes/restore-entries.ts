/** Restores into a system that cannot replace everything at once. */

import { BackendError, type ResourceRef, type RestoreOptions } from "../../contract/index.ts";
import type { Steps } from "../../codec/steps.ts";
import { referenceKey } from "../../reference/index.ts";
import type { Turns } from "../async/turns.ts";
import type { Turn } from "./await-write.ts";
import { type Driver, StoreFailedError } from "../driver.ts";
import type { Entry } from "../cache/entry.ts";
import type { CacheUpdater } from "../changes/cache-updater.ts";
import { Failures } from "./failures.ts";
import { isPending, type PendingDeletes } from "./pending-deletes.ts";
import { inRestoreOrder } from "./restore-order.ts";
import type { StoreState } from "../store-state.ts";

/** How many writes run at once where the driver does not say. */
export const defaultConcurrentWrites = 64;

/** So many references are looked up in a fraction of a millisecond. */
const lookedUpInStep = 64;

/** What a restore works with. */
export interface RestoreParts {
  readonly driver: Driver;
  readonly updater: CacheUpdater;
  readonly state: StoreState;
  readonly deletes: PendingDeletes;
  readonly onKept: RestoreOptions["onKept"];
}

/**
 * Puts every entry that differs or is in doubt, in the driver's order; then removes what is not among them, the other way
 * round. An entry that fails holds up no other, but nothing is removed unless all was put: it may be all that there is.
 *
 * Ends at once where the store has failed, is out of reach or does not answer, and when the caller has aborted it. The cache shows
 * what was done: called again, it goes on from there.
 */
export async function restoreEntries(
  entries: readonly Entry[],
  turn: Turn,
  parts: RestoreParts,
): Promise<void> {
  await new EntryRestore(turn, parts).run(entries);
}

class EntryRestore {
  readonly #turn: Turn;
  readonly #parts: RestoreParts;
  readonly #failures = new Failures();
  #isUntouched = true;

  constructor(turn: Turn, parts: RestoreParts) {
    this.#turn = turn;
    this.#parts = parts;
  }

  async run(entries: readonly Entry[]): Promise<void> {
    const { driver, state } = this.#parts;
    try {
      const puts = inRestoreOrder(entries, ({ ref }) => ref, driver, entries);
      await this.#inTurn(puts, (entry) => this.#put(entry));
      this.#refuse("not everything was written, and nothing removed");
      const present = await state.references();
      const references = await state.turns.run(referencesToRemove(entries, present));
      await this.#removeAll(references, entries);
      this.#refuse("not everything was removed");
    } catch (error) {
      // One write that was not begun says nothing of the others.
      if (error instanceof StoreFailedError)
        throw new StoreFailedError(error.message, { cause: error });
      throw this.#isUntouched ? error : withEffect(error);
    }
  }

  /** Removes in reverse restore order, except what the driver says must be kept. */
  async #removeAll(references: readonly ResourceRef[], entries: readonly Entry[]): Promise<void> {
    const { driver, onKept } = this.#parts;
    const keptKeys = new Set<string>();
    const isLeaving = (ref: ResourceRef): boolean =>
      keptKeys.size === 0 || !keptKeys.has(referenceKey(ref));
    for (const rank of inRestoreOrder(references, (ref) => ref, driver, entries).toReversed()) {
      // The check comes as late as possible, because other clients may add objects at any time.
      if (driver.mustKeep !== undefined && rank.length > 0) {
        const keptEarlier = references.filter((ref) => !isLeaving(ref));
        const staying = [...entries.map(({ ref }) => ref), ...keptEarlier];
        const plan = { removing: references.filter(isLeaving), staying };
        for (const { ref, reason } of await driver.mustKeep(rank, plan, undefined)) {
          keptKeys.add(referenceKey(ref));
          onKept?.(ref, reason);
        }
      }
      await this.#inTurn([rank.filter(isLeaving)], (ref) => this.#remove(ref));
    }
  }

  async #inTurn<T>(
    ranks: readonly (readonly T[])[],
    act: (item: T) => Promise<void>,
  ): Promise<void> {
    const { driver, state } = this.#parts;
    const { maxConcurrentWrites = defaultConcurrentWrites } = driver;
    for (const rank of ranks)
      await forEachConcurrently(rank, maxConcurrentWrites, state.turns, act);
  }

  async #put(entry: Entry): Promise<void> {
    const { driver, updater, state, deletes } = this.#parts;
    if (state.isThere(entry) && !deletes.covers(entry.ref)) return;
    await this.#change(entry.ref, async () => {
      await deletes.update(entry.ref);
      deletes.refuse(entry.ref);
      await updater.put(entry, await driver.put(entry, undefined, undefined));
    });
  }

  async #remove(ref: ResourceRef): Promise<void> {
    const { driver, updater, state, deletes } = this.#parts;
    await this.#change(ref, async () => {
      await deletes.update(ref);
      if (deletes.covers(ref))
        throw new BackendError("timeout", "it is still being deleted", { outcome: "pending" });
      const present = state.cache.get(ref);
      try {
        await updater.removed(ref, await driver.remove(ref, undefined, undefined));
      } catch (error) {
        if (isPending(error)) deletes.add(ref, present);
        throw error;
      }
    });
  }

  /** Changes one resource. Rejects only if no other one can do better. */
  async #change(ref: ResourceRef, act: () => Promise<void>): Promise<void> {
    const { state, deletes } = this.#parts;
    this.#turn.take();
    try {
      await act();
      state.certain(ref);
      this.#isUntouched = false;
    } catch (error) {
      if (error instanceof StoreFailedError) throw error;
      const failure = BackendError.from(error);
      if (failure.outcome !== "none") {
        this.#isUntouched = false;
        if (!deletes.covers(ref)) state.doubt(ref);
      }
      if (isUnanswered(failure)) throw failure;
      this.#failures.add(ref, failure);
    }
  }

  #refuse(summary: string): void {
    if (this.#failures.count > 0) throw this.#failures.toError(summary);
  }
}

/** Whether other writes would come to the same, each after its time limit, while all others wait for the restore. */
function isUnanswered(failure: BackendError): boolean {
  return failure.code === "unavailable" || (failure.code === "timeout" && !isPending(failure));
}

/** The error of a restore that has changed something before. */
function withEffect(error: unknown): unknown {
  if (!BackendError.is(error) || error.outcome !== "none") return error;
  const { code, reason, field, retryable } = error;
  return new BackendError(code, reason, { field, retryable, outcome: "unknown", cause: error });
}

/** Those of these references that are not among the entries, each once. */
function* referencesToRemove(
  entries: readonly Entry[],
  present: readonly ResourceRef[],
): Steps<ResourceRef[]> {
  const seen = new Set<string>();
  for (const [index, { ref }] of entries.entries()) {
    seen.add(referenceKey(ref));
    if (index % lookedUpInStep === 0) yield;
  }
  const removed: ResourceRef[] = [];
  for (const [index, ref] of present.entries()) {
    const key = referenceKey(ref);
    if (!seen.has(key)) {
      seen.add(key);
      removed.push(ref);
    }
    if (index % lookedUpInStep === 0) yield;
  }
  return removed;
}

/** Starts nothing more after the first failure, and rejects with the worst when everything started has ended. */
async function forEachConcurrently<T>(
  items: readonly T[],
  concurrency: number,
  turns: Turns,
  act: (item: T) => Promise<void>,
): Promise<void> {
  const failures: unknown[] = [];
  let next = 0;
  const worker = async (): Promise<void> => {
    while (next < items.length && failures.length === 0) {
      try {
        await act(items[next++] as T);
        // What is there already, or a driver that answers at once, takes no turn of the event loop.
        if (turns.isOver) await turns.pause();
      } catch (error) {
        failures.push(error);
      }
    }
  };
  await Promise.all(Array.from({ length: Math.min(concurrency, items.length) }, worker));
  if (failures.length > 0) throw worstOf(failures);
}

/** What says most of the store: that it has failed, that something may have happened, anything else. */
function worstOf(failures: readonly unknown[]): unknown {
  const fatal = failures.find((failure) => failure instanceof StoreFailedError);
  const unknown = failures.find(
    (failure) => !BackendError.is(failure) || failure.outcome !== "none",
  );
  return fatal ?? unknown ?? failures[0];
}
