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
const budgetMs = 4_000;
const maxReplays = 60;

/** So few steps are reduced whatever the time, so that a busy machine prints the same calls. */
const fewSteps = 6;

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
  let hasHung = false;
  const hasTime = (steps: readonly DriverCall[]): boolean => {
    const isCheap = steps.length <= fewSteps && replays < 2 * fewSteps;
    return (
      !signal.aborted &&
      !hasHung &&
      replays < maxReplays &&
      (isCheap || performance.now() < deadline)
    );
  };
  const shows = async (plan: Plan): Promise<boolean> => {
    replays++;
    const { record, isComplete, hasTimedOut } = await replay(target, plan, budgetMs);
    hasHung = hasTimedOut;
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
  const plans = plansFor(all.filter(canReplay), found.about ?? []);
  for (const plan of plans) {
    if (!hasTime(plan.steps)) return undefined;
    if (!(await shows(plan))) continue;
    let { steps } = plan;
    for (let count = steps.length >> 1; count >= 1; count >>= 1) {
      for (let end = steps.length; end > 0 && hasTime(steps); end -= count) {
        const fewer = steps.toSpliced(Math.max(0, end - count), Math.min(end, count));
        if (fewer.length > 0 && (await shows({ ...plan, steps: fewer }))) steps = fewer;
      }
    }
    return best;
  }
  return passes && all.every(canReplay) ? "passes" : undefined;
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
