/**
 * Looks for the fewest writes that show a disagreement. That tells whether it needs a fault, and
 * which other keys have a part in it.
 */

import { type DriverCall, type Item, overlaps } from "../../stores/driver-calls/driver-call.ts";
import { failedCalls, thrownBy } from "./author-errors.ts";
import { compareReads } from "./compare-reads.ts";
import { firstDisagreement } from "./compare.ts";
import { type Disagreement, timeOf } from "./disagreement.ts";
import { Model } from "./model.ts";
import { canReplay, type Plan, replay, type ReplayTarget, stepsOf } from "./replay.ts";

/** A disagreement, and the calls in which it was found. */
export interface Proof {
  readonly found: Disagreement;
  readonly history: readonly DriverCall[];
}

/** An author is waiting for the result. */
const budgetMs = 10_000;
const maxReplays = 60;
const similarKeys = 4;

/** Returns `passes` if the same writes are stored correctly, and undefined if that is unknown. */
export async function reduce(
  target: ReplayTarget,
  { found, history }: Proof,
  signal: AbortSignal,
): Promise<Proof | "passes" | undefined> {
  const deadline = performance.now() + budgetMs;
  let replays = 0;
  let best: Proof | undefined;
  let passes = false;
  const hasTime = (): boolean =>
    replays < maxReplays && performance.now() < deadline && !signal.aborted;
  const shows = async (plan: Plan): Promise<boolean> => {
    passes = false;
    if (!hasTime()) return false;
    replays++;
    const { record, isComplete, isClean } = await replay(
      target,
      plan,
      deadline - performance.now(),
      signal,
    );
    // Each further replay would leave another store behind.
    if (!isClean) replays = maxReplays;
    if (record === undefined) return false;
    const model = new Model(record, target.prepared.capabilities);
    const all = [firstDisagreement(model) ?? [], failedCalls(model.calls).map(thrownBy)].flat();
    // Fewer writes may show a wrong result in another way, but another error is another mistake.
    const again = all.find(({ rule, call }) => rule === found.rule || !call.thrown);
    passes = isComplete && all.length === 0;
    if (again !== undefined) best = { found: besideLoad(model, again), history: model.history };
    return again !== undefined;
  };

  const all = stepsOf(history.filter(({ start }) => start < timeOf(found)));
  const { about = [] } = found;
  // One pass proves nothing about a race. Half of the budget is kept for leaving writes out.
  const showsAtLast = async (plan: Plan): Promise<boolean> => {
    const mayRace = plan.isConcurrent && rivalOf({ found, history }) !== undefined;
    while (!(await shows(plan))) {
      const hasHalf = replays < maxReplays / 2 && performance.now() < deadline - budgetMs / 2;
      if (!mayRace || !passes || !hasHalf) return false;
    }
    return true;
  };
  for (const plan of plansFor(all.filter(canReplay), about)) {
    if (!(await showsAtLast(plan))) continue;
    // Whole keys go first, because a remove has no effect without its put.
    const others = new Set(plan.steps.map(keyOf));
    for (const { key } of about) others.delete(key);
    const withKeys = (keys: readonly string[]): DriverCall[] =>
      plan.steps.filter((step) => !others.has(keyOf(step)) || keys.includes(keyOf(step)));
    const needed = await fewest([...others], (keys) => shows({ ...plan, steps: withKeys(keys) }));
    await fewest(withKeys(needed), (steps) => shows({ ...plan, steps }));
    return best;
  }
  return passes && all.every(canReplay) ? "passes" : undefined;
}

/** A write that overlapped the last write of a key in question. */
export function rivalOf({ found, history }: Proof): DriverCall | undefined {
  const keys = new Set(found.about?.map(({ key }) => key));
  const writes = history.filter(
    ({ handle, written, start }) => handle && written && start < timeOf(found),
  );
  const last = writes.findLast(({ written = [] }) => written.some(({ key }) => keys.has(key)));
  // A handle's batches run one after another.
  const isRival = (other: DriverCall): boolean =>
    last !== undefined &&
    overlaps(other, last) &&
    (other.batch === undefined || other.handle !== last.handle);
  return writes.find(isRival);
}

function keyOf({ written }: DriverCall): string {
  return written?.[0]?.key ?? "";
}

/** Leaves out ever smaller parts. It gives up on a long list of which no quarter can go. */
async function fewest<T>(
  all: readonly T[],
  fails: (some: readonly T[]) => Promise<boolean>,
): Promise<readonly T[]> {
  let kept = all;
  for (let size = all.length; size > 1 && kept.length <= Math.max(8, 3 * size);) {
    size = Math.ceil(Math.min(size, kept.length) / 2);
    for (let end = kept.length; end > 0; end -= size) {
      const fewer = kept.toSpliced(Math.max(0, end - size), Math.min(end, size));
      if (fewer.length > 0 && (await fails(fewer))) kept = fewer;
    }
  }
  return kept;
}

/** A stream may lack a change because it was never made. The replay's last `load` tells. */
function besideLoad(model: Model, found: Disagreement): Disagreement {
  if (found.event === undefined || found.about === undefined) return found;
  const [inLoad] = compareReads(model);
  if (inLoad !== undefined)
    return { ...inLoad, evidence: [...(inLoad.evidence ?? []), found.call] };
  const load = model.calls.findLast(
    ({ method, start }) => method === "load" && start > timeOf(found),
  );
  return { ...found, evidence: [...(found.evidence ?? []), load] };
}

/** The cheapest first: the keys in question, then similar keys too, then everything. */
function plansFor(steps: readonly DriverCall[], about: readonly Item[]): Plan[] {
  const keys = about.map(({ key }) => key);
  const written = new Set(steps.flatMap((step) => step.written?.map(({ key }) => key) ?? []));
  const distance = (key: string): number => differingLength(key, keys[0] ?? "");
  const similar = [...written].toSorted((a, b) => distance(a) - distance(b)).slice(0, similarKeys);
  const writesOf = (chosen: readonly string[]): DriverCall[] =>
    steps.filter((step) => step.written?.some(({ key }) => chosen.includes(key)));
  const plans = [writesOf(keys), writesOf([...keys, ...similar]), steps]
    .filter(({ length }, index, lists) => length > (lists[index - 1]?.length ?? 0))
    .map((each) => ({ steps: each, isConcurrent: false }));
  const hasOverlap = steps.some((step, index) => overlaps(step, steps[index + 1] ?? step));
  return hasOverlap ? [...plans, { steps, isConcurrent: true }] : plans;
}

/** How much is left of two keys without their common start and end, ignoring case. */
function differingLength(first: string, second: string): number {
  const [a, b] = [first.toLowerCase(), second.toLowerCase()];
  const shorter = Math.min(a.length, b.length);
  let start = 0;
  while (start < shorter && a[start] === b[start]) start++;
  let end = 0;
  while (start + end < shorter && a.at(-1 - end) === b.at(-1 - end)) end++;
  return a.length + b.length - 2 * (start + end);
}
