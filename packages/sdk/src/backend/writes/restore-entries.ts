/** Restores a snapshot entry by entry, for drivers without `replaceAll`. */

import { mapLimited } from "../async/map-limited.ts";
import { BackendError, type ResourceRef, type RestoreOptions } from "../../contract/index.ts";
import type { Steps } from "../../codec/steps.ts";
import { referenceKey } from "../../reference/index.ts";
import type { TimeSlices } from "../async/time-slices.ts";
import type { WriteTicket } from "./await-write.ts";
import type { Driver } from "../driver.ts";
import { StoreFailedError } from "../driver-errors.ts";
import { isFactsRecord } from "../facts/facts-record.ts";
import { unseenReason } from "../facts/plan-facts.ts";
import type { Entry } from "../cache/entry.ts";
import type { CacheUpdater } from "../changes/cache-updater.ts";
import { expiringAmong, expiringError } from "./expiring-entries.ts";
import { Failures } from "./failures.ts";
import { isPending, type PendingDeletes } from "./pending-deletes.ts";
import type { RestoreChecker } from "./restore-checker.ts";
import type { RestorePlan } from "./restore-plan.ts";
import { inRemovalOrder, inWriteOrder, type Put } from "./restore-order.ts";
import type { StoreState } from "../store-state.ts";
import { checkKept } from "../driver-results.ts";

/** The default for `Driver.maxConcurrentWrites`. */
export const defaultConcurrentWrites = 64;

/** The number of references to process between pauses. It takes well under a millisecond. */
const referencesPerStep = 64;

/** The dependencies of a restore. */
export interface RestoreParts {
  readonly driver: Driver;
  readonly updater: CacheUpdater;
  readonly state: StoreState;
  readonly deletes: PendingDeletes;
  readonly onKept: RestoreOptions["onKept"];
  readonly checker: RestoreChecker;
}

/**
 * Puts every entry that differs, is indeterminate or is expiring, in the driver's order. Then
 * removes the others that the source could see, in reverse order. One failed entry does not stop
 * the others. Nothing is removed unless every put succeeded, because the old resources may be the
 * only copy.
 *
 * Stops at once if the store fails or is unreachable, or the caller aborts. Running it again
 * continues where it stopped.
 */
export async function restoreEntries(
  plan: RestorePlan,
  ticket: WriteTicket,
  parts: RestoreParts,
): Promise<void> {
  await new EntryRestore(ticket, parts).run(plan);
}

class EntryRestore {
  readonly #ticket: WriteTicket;
  readonly #parts: RestoreParts;
  readonly #failures = new Failures();
  #isUntouched = true;

  constructor(ticket: WriteTicket, parts: RestoreParts) {
    this.#ticket = ticket;
    this.#parts = parts;
  }

  async run(plan: RestorePlan): Promise<void> {
    const { driver, state, onKept } = this.#parts;
    const { entries } = plan;
    try {
      // A new resource may be meant to end soon, as a Job is, so only older ones can expire.
      const older = driver.isExpiring && entries.filter(({ ref }) => state.cache.get(ref));
      // The record goes first, so that an interrupted copy never passes for a whole store.
      const record = entries.find(({ ref }) => isFactsRecord(ref));
      if (record !== undefined) await this.#put({ entry: record, isEarly: false }, entries);
      this.#throwIfFailed("the source's facts could not be written");
      await this.#byRank(inWriteOrder(entries, driver), (put) => this.#put(put, entries));
      this.#throwIfFailed("some resources could not be written, so none were removed");
      const present = await state.references();
      const lacking = await state.slices.run(referencesToRemove(entries, present));
      const {
        removing = [],
        unseen = [],
        skipped = [],
      } = Object.groupBy(lacking, (ref) => {
        if (plan.isSkipped(ref)) return "skipped";
        return plan.isUnseen(ref) ? "unseen" : "removing";
      });
      for (const ref of unseen) onKept?.(ref, unseenReason);
      await this.#removeAll(removing, [...unseen, ...skipped], entries);
      this.#throwIfFailed("some resources could not be removed");
      const expiring = await expiringAmong(older ?? [], entries, driver);
      if (expiring.length > 0) throw expiringError(expiring);
    } catch (error) {
      // Reset the outcome to `unknown`: even if this write had not started, others may have.
      if (error instanceof StoreFailedError)
        throw new StoreFailedError(error.message, { cause: error });
      throw this.#isUntouched ? error : withEffect(error);
    }
  }

  /** Removes in reverse restore order, except what the driver says must be kept. */
  async #removeAll(
    references: readonly ResourceRef[],
    untouched: readonly ResourceRef[],
    entries: readonly Entry[],
  ): Promise<void> {
    const { driver, onKept } = this.#parts;
    const keptKeys = new Set<string>();
    const isLeaving = (ref: ResourceRef): boolean =>
      keptKeys.size === 0 || !keptKeys.has(referenceKey(ref));
    for (const rank of inRemovalOrder(references, entries, driver)) {
      // The check comes as late as possible, because other clients may add objects at any time.
      if (driver.mustKeep !== undefined && rank.length > 0) {
        const keptEarlier = references.filter((ref) => !isLeaving(ref));
        const staying = [...entries.map(({ ref }) => ref), ...untouched, ...keptEarlier];
        const plan = { removing: references.filter(isLeaving), staying };
        for (const { ref, reason } of checkKept(await driver.mustKeep(rank, plan, undefined))) {
          keptKeys.add(referenceKey(ref));
          onKept?.(ref, reason);
        }
      }
      await this.#byRank([rank.filter(isLeaving)], (ref) => this.#remove(ref));
    }
  }

  async #byRank<T>(
    ranks: readonly (readonly T[])[],
    action: (item: T) => Promise<void>,
  ): Promise<void> {
    const { driver, state } = this.#parts;
    const { maxConcurrentWrites = defaultConcurrentWrites } = driver;
    for (const rank of ranks)
      await forEachConcurrently(rank, maxConcurrentWrites, state.slices, action);
  }

  async #put({ entry, isEarly }: Put, entries: readonly Entry[]): Promise<void> {
    const { driver, updater, state, deletes, checker } = this.#parts;
    const { ref } = entry;
    const isUnchanged = state.isStored(entry) && !deletes.covers(ref) && !driver.hasDrifted?.(ref);
    if (isUnchanged && !(driver.isExpiring && (await driver.isExpiring(ref, entries)))) return;
    const failure = await this.#change(ref, async () => {
      await deletes.update(ref);
      deletes.refuse(ref);
      // It may have looked unchanged until now.
      if (driver.isExpiring !== undefined) await checker.check(entry);
      const written = await driver.put(entry, undefined, undefined);
      await updater.put(entry, written);
      if (written?.warnings?.length && !isEarly && !state.isStored(entry))
        checker.warn(ref, written.warnings);
    });
    // An expiring entry is named last, so that one finalizer does not block the whole restore.
    const isReportedLater = isEarly || (isUnchanged && failure?.outcome === "none");
    if (failure !== undefined && !isReportedLater) this.#failures.add(ref, failure);
  }

  async #remove(ref: ResourceRef): Promise<void> {
    const { driver, updater, state, deletes } = this.#parts;
    const failure = await this.#change(ref, async () => {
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
    if (failure !== undefined) this.#failures.add(ref, failure);
  }

  /** Changes one resource. Resolves to its error, unless that would affect every other one too. */
  async #change(ref: ResourceRef, action: () => Promise<void>): Promise<BackendError | undefined> {
    const { state, deletes } = this.#parts;
    this.#ticket.throwIfAbandoned();
    try {
      await action();
      state.markResolved(ref);
      this.#isUntouched = false;
      return undefined;
    } catch (error) {
      if (error instanceof StoreFailedError) throw error;
      const failure = BackendError.from(error);
      if (failure.outcome !== "none") {
        this.#isUntouched = false;
        if (!deletes.covers(ref)) state.markIndeterminate(ref);
      }
      if (isUnresponsive(failure)) throw failure;
      return failure;
    }
  }

  #throwIfFailed(summary: string): void {
    if (this.#failures.count > 0) throw this.#failures.toError(summary);
  }
}

/**
 * Whether the system is not responding. Every other write would time out too, while the restore
 * blocks the queue.
 */
function isUnresponsive(failure: BackendError): boolean {
  return failure.code === "unavailable" || (failure.code === "timeout" && !isPending(failure));
}

/** Changes outcome `none` to `unknown`, for a restore that has already changed something. */
export function withEffect(error: unknown): unknown {
  if (!BackendError.is(error) || error.outcome !== "none") return error;
  const { code, reason, field, retryable } = error;
  return new BackendError(code, reason, { field, retryable, outcome: "unknown", cause: error });
}

/** Returns the distinct references in `present` that are not in `entries`. */
function* referencesToRemove(
  entries: readonly Entry[],
  present: readonly ResourceRef[],
): Steps<ResourceRef[]> {
  const seen = new Set<string>();
  for (const [index, { ref }] of entries.entries()) {
    seen.add(referenceKey(ref));
    if (index % referencesPerStep === 0) yield;
  }
  const removed: ResourceRef[] = [];
  for (const [index, ref] of present.entries()) {
    const key = referenceKey(ref);
    if (!seen.has(key)) {
      seen.add(key);
      removed.push(ref);
    }
    if (index % referencesPerStep === 0) yield;
  }
  return removed;
}

/**
 * Runs an action on each item. After a failure, starts no more, waits for those in flight and
 * throws the most severe error.
 */
async function forEachConcurrently<T>(
  items: readonly T[],
  concurrency: number,
  slices: TimeSlices,
  action: (item: T) => Promise<void>,
): Promise<void> {
  const failures: unknown[] = [];
  await mapLimited(items, concurrency, async (item) => {
    if (failures.length > 0) return;
    try {
      await action(item);
      // Skipped entries and synchronous drivers never yield to the event loop on their own.
      if (slices.isOver) await slices.pause();
    } catch (error) {
      failures.push(error);
    }
  });
  if (failures.length > 0) throw worstOf(failures);
}

/** Picks the most severe error: a failed store, then an unknown outcome, then the first. */
function worstOf(failures: readonly unknown[]): unknown {
  const fatal = failures.find((failure) => failure instanceof StoreFailedError);
  const unknown = failures.find(
    (failure) => !BackendError.is(failure) || failure.outcome !== "none",
  );
  return fatal ?? unknown ?? failures[0];
}
