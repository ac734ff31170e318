/** Runs the suite on a mutant, and checks that it fails exactly as it describes. */

import {
  currentRequirement,
  type Requirement,
  type RequirementOutcome,
  runSuite,
  type SubjectReport,
} from "@engenho/conformance";
import type { Mutant } from "./mutant.ts";
import { groupFailures } from "../src/report/failure-groups.ts";

/**
 * The share of applicable requirements that a mutant must pass. A mutant that fails more is too
 * crude to prove anything.
 */
const leastPassed = 0.85;

/** Options of {@link judgeMutant}. */
export interface MutantOptions {
  /** As in `RunOptions`. Default: 1, so that runs are repeatable. */
  readonly seed?: number | undefined;
  /**
   * The timeout of each check, in milliseconds. Default: 20,000, or 8,000 for a mutant that hangs.
   */
  readonly timeoutMs?: number | undefined;
  /**
   * `named` runs only the requirements in `breaks`, so it cannot tell whether the mutant fails
   * others. `whole` adds all that are not stress requirements. Default: `whole`.
   */
  readonly extent?: "named" | "whole" | undefined;
  /** Run as `--quick` does. One requirement in `breaks` is then enough. Default: false. */
  readonly quick?: boolean | undefined;
  /** Accept an unlisted failure if the bug took effect in that check. Default: false. */
  readonly allowSideEffects?: boolean | undefined;
}

/** One requirement that a mutant fails. */
export interface MutantFailure {
  /** The requirement's id. */
  readonly id: string;
  /** The failure message. */
  readonly message: string;
}

/** The result of {@link judgeMutant}. */
export interface MutantVerdict {
  /** The mutant's id. */
  readonly mutant: string;
  /** Whether every requirement in `breaks` found the bug, and the mutant has no other fault. */
  readonly isKilled: boolean;
  /** Why it does not count as killed, one line per reason. */
  readonly faults: readonly string[];
  /** The requirements that found the bug. */
  readonly kills: readonly MutantFailure[];
  /** Failures of requirements outside `breaks`. */
  readonly others: readonly MutantFailure[];
  /** The requirement that heads the first failure in the report. */
  readonly headline?: string | undefined;
  /** The number of checked requirements that it passed. */
  readonly passed: number;
  /** The number of requirements checked, excluding skipped ones. */
  readonly checked: number;
  /** The duration of the run, in milliseconds. */
  readonly durationMs: number;
}

/**
 * Tests one mutant. Each requirement in `breaks` must fail an assertion (or time out, if the mutant
 * `hangs`) after the bug took effect in that check. Any other failure must be listed in `mayFail`,
 * unless it is a scenario or passes on a second run.
 */
export async function judgeMutant(
  mutant: Mutant,
  suite: readonly Requirement[],
  options: MutantOptions = {},
): Promise<MutantVerdict> {
  const started = performance.now();
  const { breaks, mayFail = [] } = mutant;
  const isWhole = options.extent !== "named";
  // Any bug may fail a stress requirement, so the others would take most of the time for nothing.
  const isWanted = ({ id, isBroad }: Requirement): boolean =>
    breaks.includes(id) || (isWhole && (isBroad !== true || options.quick === true));
  const run = await runMutant(mutant, suite.filter(isWanted), options);
  const faults = run.report.errors.map((error) => `outside any requirement: ${error}`);
  const survivals: string[] = [];
  const kills: MutantFailure[] = [];
  for (const id of breaks) {
    const fault = survival(mutant, id, run);
    if (fault === undefined) kills.push({ id, message: messageOf(run.outcomes.get(id)) });
    else survivals.push(fault);
  }
  if (options.quick !== true || kills.length === 0) faults.push(...survivals);
  const failed = [...run.outcomes].filter(([, { report }]) => report.status === "failed");
  const others = failed
    .filter(([id]) => !breaks.includes(id))
    .map(([id, outcome]) => ({ id, message: messageOf(outcome) }));
  // A scenario compares the whole store with the model, so any bug may fail it.
  const isBroad = (id: string): boolean => run.outcomes.get(id)?.report.story !== undefined;
  const unnamed = others
    .filter(({ id }) => !mayFail.includes(id) && !isBroad(id))
    .filter(({ id }) => options.allowSideEffects !== true || !run.reachedIn.has(id))
    .map(({ id }) => id);
  if (unnamed.length > 0) {
    // Repeat these, so that a timeout on a slow machine is not blamed on the mutant's description.
    const again = await runMutant(mutant, only(suite, unnamed), options);
    for (const [id, outcome] of again.outcomes) {
      if (outcome.report.status !== "failed") continue;
      faults.push(`also fails ${id}, which it does not list: ${messageOf(outcome)}`);
    }
  }
  const checked = [...run.outcomes.values()].filter(({ report }) => report.status !== "skipped");
  const passed = checked.length - failed.length;
  if (
    isWhole &&
    passed + others.filter(({ id }) => isBroad(id)).length < leastPassed * checked.length
  )
    faults.push(`is too crude: it passes ${passed} of ${checked.length} requirements`);
  return {
    mutant: mutant.id,
    isKilled: faults.length === 0,
    faults,
    kills,
    others,
    headline: groupFailures(run.report.requirements)[0]?.headline?.id,
    passed,
    checked: checked.length,
    durationMs: Math.round(performance.now() - started),
  };
}

interface MutantRun {
  readonly report: SubjectReport;
  readonly outcomes: ReadonlyMap<string, RequirementOutcome>;
  /** The requirements during whose checks the bug took effect. */
  readonly reachedIn: ReadonlySet<string>;
}

async function runMutant(
  mutant: Mutant,
  suite: readonly Requirement[],
  options: MutantOptions,
): Promise<MutantRun> {
  const { seed = 1, timeoutMs = mutant.hangs === true ? 8_000 : 20_000 } = options;
  const outcomes = new Map<string, RequirementOutcome>();
  const reachedIn = new Set<string>();
  const subject = mutant.make(() => {
    const id = currentRequirement();
    if (id !== undefined) reachedIn.add(id);
  });
  const { subjects } = await runSuite([subject], suite, {
    seed,
    timeoutMs,
    full: false,
    quick: options.quick,
    repeatFailures: false,
    // A mutant's hang must count as a failure even on a slow machine.
    measureSlowness: () => undefined,
    observe: (event) => {
      if (event.type === "requirement-end") outcomes.set(event.outcome.report.id, event.outcome);
    },
  });
  const [report] = subjects;
  if (report === undefined) throw new Error(`${mutant.id} has no report`);
  return { report, outcomes, reachedIn };
}

/** Why a requirement in `breaks` did not kill the mutant; undefined if it did. */
function survival(mutant: Mutant, id: string, run: MutantRun): string | undefined {
  const outcome = run.outcomes.get(id);
  if (outcome === undefined) return `names ${id}, which does not apply to it or does not exist`;
  const { status, message } = outcome.report;
  if (status !== "failed") return `survives ${id}, which ${status}`;
  const proofs = new Set(["assertion", mutant.hangs && "timeout", mutant.leaks && "leak"]);
  if (!outcome.failures.some((kind) => proofs.has(kind)))
    return `fails ${id} by ${outcome.failures.join(", ")}, not by an assertion: ${message}`;
  if (!run.reachedIn.has(id)) return `fails ${id} without reaching its bug: ${message}`;
  if (id === mutant.breaks[0] && mutant.says !== undefined && !mutant.says.test(message ?? ""))
    return `fails ${id} with a message that does not match ${String(mutant.says)}: ${message}`;
  return undefined;
}

function only(suite: readonly Requirement[], ids: readonly string[]): readonly Requirement[] {
  return suite.filter(({ id }) => ids.includes(id));
}

function messageOf(outcome: RequirementOutcome | undefined): string {
  return outcome?.report.message ?? "";
}
