/**
 * Decides what a command may do with a cluster file and its stores. docs/mix-rules.md states the
 * rules. Nothing in this folder reads a store or a clock.
 *
 * A mix routes resources to several stores, its parts. Each part holds a record with the layout:
 * the routes, and an id for every part. A change (a move, a restore, a `forget`, or new routes or
 * addresses) gives the layout a new stamp, so a store with an earlier stamp is an old copy.
 *
 * `compare` matches the file's stores with the recorded parts, `findProblems` lists what could lose
 * data, and `plan` orders the writes. `engenho forget` accepts a problem, and the loss with it.
 */

import { compare, type Comparison } from "./compare.ts";
import type { Facts, Intent } from "./facts.ts";
import { plan, type Step } from "./plan.ts";
import { argumentFor, findProblems, type Problem, stopsOnlyWriters } from "./problems.ts";

export interface Decision extends Comparison {
  /** `wait` means that another process may be moving or restoring. */
  readonly answer: "open" | "wait" | "refuse";
  /** Why the mix is refused. A reader that opens is warned of those that would stop a writer. */
  readonly problems: readonly Problem[];
  /** What to write first. With `refuse`, they note a `forget` of only some of the problems. */
  readonly steps: readonly Step[];
}

export function decide(facts: Facts, intent: Intent): Decision {
  const { action, mayMove, knownStamp, idleStamp, nonce } = intent;
  const comparison = compare(facts, nonce);
  const { layout, changesRoutes, hasMisplaced, isShared } = comparison;
  const decision = (
    answer: Decision["answer"],
    problems: readonly Problem[] = [],
    steps: readonly Step[] = [],
  ): Decision => ({ ...comparison, answer, problems, steps });

  // A process never overrides a change that another has made since it began.
  const isOvertaken = knownStamp !== undefined && knownStamp !== (layout?.stamp ?? "");
  if (isOvertaken && (changesRoutes || layout === undefined))
    return decision("refuse", [{ code: "rerouted" }]);

  const found = findProblems(comparison, action === "restore");
  const forgotten = forgottenArguments(comparison, intent);
  const problems = found.filter((one) => !forgotten.includes(argumentFor(one) ?? ""));
  if (problems.length === 0 && hasMisplaced && !mayMove)
    return decision("refuse", [{ code: "unmoved" }]);

  if (action === "read") {
    if (hasMisplaced || !problems.every(stopsOnlyWriters)) return decision("refuse", problems);
    return decision(isOvertaken && layout?.unfinished ? "wait" : "open", problems);
  }
  if (problems.length > 0) return decision("refuse", problems, noteForgotten(comparison, intent));
  if (isShared && layout?.unfinished && layout.stamp !== idleStamp) return decision("wait");

  // Another process may write by the old routes at any moment, so every change is a move.
  const isMove = hasMisplaced || layout?.unfinished === "move" || (isShared && changesRoutes);
  const work = action === "restore" ? "restore" : isMove ? "move" : null;
  return decision("open", [], plan(comparison, { work, nonce, forgotten }));
}

/** An earlier `forget` counts only for the next one, and only until the mix changes. */
function forgottenArguments(comparison: Comparison, { forget = [] }: Intent): readonly string[] {
  if (forget.length === 0) return [];
  const prefix = forgetNote(comparison, "");
  const earlier = comparison.members
    .flatMap(({ store }) => store.notes)
    .filter((note) => note.startsWith(prefix))
    .map((note) => note.slice(prefix.length));
  return [...forget, ...earlier];
}

function noteForgotten(comparison: Comparison, { forget = [] }: Intent): readonly Step[] {
  const store = comparison.members.find(({ membership }) => membership?.layout)?.store;
  if (store === undefined) return [];
  return forget.map((one) => ({ do: "write", store, note: forgetNote(comparison, one) }));
}

function forgetNote({ layout, file }: Comparison, argument: string): string {
  return `forgot ${layout?.stamp} ${file.writer} ${argument}`;
}

/** Whether an earlier change still has to be ended by a writer, after these steps. */
export function leavesChangeUnfinished({ layout, steps }: Decision): boolean {
  if (layout === undefined || steps.length > 0) return false;
  return layout.unfinished !== null || layout.replaces.length > 0;
}
