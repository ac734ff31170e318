/** Decides which entries a restore writes, and which stored resources it leaves alone. */

import { encodeSnapshot, type SnapshotEntry } from "../../codec/index.ts";
import { atOnce } from "../../codec/steps.ts";
import {
  BackendError,
  type ResourceRef,
  type RestoreOptions,
  type SnapshotFacts,
} from "../../contract/index.ts";
import { compareReferences, referenceKey } from "../../reference/index.ts";
import type { Entry } from "../cache/entry.ts";
import type { Domain } from "../domain.ts";
import type { Driver } from "../driver.ts";
import { isFactsRecord } from "../facts/facts-record.ts";
import { finishedIn, recordAfterRestore, scopeRefusal, unseenAmong } from "../facts/plan-facts.ts";
import { isInScope } from "../../reference/scope.ts";
import type { StoreState } from "../store-state.ts";
import { checkSnapshot } from "./check-snapshot.ts";

export interface RestorePlan {
  /** The entries to write, in snapshot order. */
  readonly entries: readonly Entry[];
  /** Whether the driver's `replaceAll` may run, because nothing in the store has to stay. */
  readonly mayReplaceAll: boolean;
  /** Whether the source could not see this resource. */
  isUnseen(ref: ResourceRef): boolean;
  /** Whether it is finished work, which is neither written nor removed. */
  isSkipped(ref: ResourceRef): boolean;
}

interface PlanParts {
  readonly driver: Driver;
  readonly state: StoreState;
  readonly domain: Domain;
}

/**
 * A store that runs resources leaves out finished work. Any other stores the facts, to pass them
 * on.
 *
 * @throws BackendError `unsupported` if such a store cannot hold the scope.
 */
export async function planRestore(
  given: readonly Entry[],
  options: RestoreOptions,
  parts: PlanParts,
): Promise<RestorePlan> {
  const { driver, state } = parts;
  const { facts = {} } = options;
  const { scope } = facts;
  const held = scope === undefined ? [] : await state.cache.all(state.slices);
  const skipped = new Set<string>();
  let entries = given;
  if (driver.live === undefined) {
    entries = await withRecord(given, held, options, parts);
  } else if (options.runFinished !== true) {
    const isFinished = finishedIn(facts);
    for (const entry of given.filter(isFinished)) {
      skipped.add(referenceKey(entry.ref));
      if (!state.isStored(entry)) options.onSkipped?.(entry.ref);
    }
    if (skipped.size > 0) entries = given.filter(({ ref }) => !skipped.has(referenceKey(ref)));
  }
  // In a store that is in use, another client may write outside the scope at any moment.
  const isInUse = driver.changes !== undefined && held.length > 0;
  const mayHaveUnseen =
    isInUse || state.damage.entries.length > 0 || unseenAmong(held, given, facts).length > 0;
  return {
    entries,
    mayReplaceAll: skipped.size === 0 && (scope === undefined || !mayHaveUnseen),
    isUnseen: (ref) => !isInScope(scope, ref) && !isFactsRecord(ref),
    isSkipped: (ref) => skipped.size > 0 && skipped.has(referenceKey(ref)),
  };
}

async function withRecord(
  entries: readonly Entry[],
  held: readonly SnapshotEntry[],
  { facts = {}, runFinished, onWarning }: RestoreOptions,
  parts: PlanParts,
): Promise<readonly Entry[]> {
  const adding = async (some: SnapshotFacts): Promise<readonly Entry[]> => {
    const record = recordAfterRestore(held, entries, some);
    if (record === undefined) return entries;
    const others = entries.filter(({ ref }) => !isFactsRecord(ref));
    const next = others.findIndex(({ ref }) => compareReferences(record.ref, ref) < 0);
    return others.toSpliced(next === -1 ? others.length : next, 0, await accepted(record, parts));
  };
  try {
    return await adding(runFinished === true ? { ...facts, finished: [] } : facts);
  } catch (error) {
    if (!isRefusal(error)) throw error;
    // Without the other facts, the store is only as good as a source that never had them.
    const scoped = await adding(facts.scope ? { scope: facts.scope } : {}).catch((cause) => {
      throw isRefusal(cause) ? scopeRefusal(cause) : cause;
    });
    onWarning?.(
      `this store cannot record which work had finished, or which volume each claim had (${error.reason}); a snapshot file can`,
    );
    return scoped;
  }
}

/** @throws BackendError if the store would refuse the record. */
async function accepted(
  record: SnapshotEntry,
  { driver, state, domain }: PlanParts,
): Promise<Entry> {
  const checking = checkSnapshot(encodeSnapshot([record]), domain, state.mintRevision);
  const entry = atOnce(checking)[0] as Entry;
  await driver.check?.(entry);
  return entry;
}

const refusals: ReadonlySet<string> = new Set([
  "invalid_manifest",
  "invalid_reference",
  "too_large",
  "unsupported_format",
]);

function isRefusal(error: unknown): error is BackendError {
  return BackendError.is(error) && refusals.has(error.code);
}
