/** The settings of a run, and their defaults. */

import { measureSlowness } from "./timing/machine.ts";
import type { MeasureSlowness } from "./leaks/requirement-scope.ts";

/**
 * How many scenarios, steps and faults a run tries. `minimal` is `quick` with smaller checks of
 * pages and body sizes too.
 */
export type RunSize = "minimal" | "quick" | "default" | "full";

/** {@link CheckOptions} with the defaults filled in. */
export interface CheckSettings {
  readonly seed: number;
  readonly timeoutMs: number;
  readonly measureSlowness: MeasureSlowness;
  readonly size: RunSize;
  /** Whether to use the larger counts of random cases. A minimal run may do so too. */
  readonly full: boolean;
  /** The time budget of each stress requirement, if there is one. */
  readonly stressSeconds: number | undefined;
  /** The only scenario and steps to run, as a failure printed them. */
  readonly replay: string | undefined;
  readonly isSmoke?: true;
  /** Its default depends on the subject. */
  readonly maxHandles?: number | undefined;
  /** Whether to leave the stores of a failed check. */
  readonly keep?: boolean | undefined;
  /** By the name of a subject, the directory in which to note its stores. */
  readonly noteDirectories?: ReadonlyMap<string, string>;
}

/** Options that apply to every requirement of a run. */
export interface CheckOptions {
  /** The seed of every random choice. Default: 1, so that runs are repeatable. */
  readonly seed?: number | undefined;
  /**
   * Milliseconds that a check may go without progress: no call settles, no event arrives, no store
   * opens, and no Driver reads or writes another key. Default: 30,000, or 60,000 with `full` or
   * `CI=true`.
   */
  readonly timeoutMs?: number | undefined;
  /**
   * Called when a timeout expires. Return a description if the machine is overloaded, which makes
   * the requirement inconclusive, or undefined to fail it. Default: times 100 ms of CPU work.
   */
  readonly measureSlowness?: (() => string | undefined) | undefined;
  /**
   * Run more random cases and more kill tests. Default: true if the environment has `CI=true`,
   * unless `thoroughSeconds` is below 10.
   */
  readonly full?: boolean | undefined;
  /**
   * Seconds for which each stress requirement runs scenarios. Below 10 selects minimal mode, which
   * runs a few small scenarios and finds fewer bugs. Default: every scripted scenario and two
   * random ones, however long they take.
   */
  readonly thoroughSeconds?: number | undefined;
  /**
   * Run a few small scenarios, but check pages and body sizes as a default run does. It has no
   * effect with `full` or `thoroughSeconds`. Default: false, or true with `smoke`.
   */
  readonly quick?: boolean | undefined;
  /** Check only the basic requirements, which takes seconds. Default: false. */
  readonly smoke?: boolean | undefined;
  /** Replay one scenario. Pass the `life` field of a failed requirement's report. */
  readonly life?: string | undefined;
  /**
   * The most open handles and running hooks at once, over all checks. At least 6. Default: the
   * subject's `maxHandles`, or else 16, or no limit for a subject with `steps`.
   */
  readonly maxHandles?: number | undefined;
}

/** A time budget below this many seconds selects minimal mode. */
const leastThoroughSeconds = 10;

/** The time budget of quick mode, which is enough for one scenario. */
const quickSeconds = 1;

/** The time budget of `--thorough`. */
export const thoroughSeconds: number = 120;

/** How many random scenarios follow the scripted ones of a stress requirement. */
export const randomScenarios: number = 2;

export function isQuick(size: RunSize): boolean {
  return size === "minimal" || size === "quick";
}

/** Fills in the defaults. Nothing else decides the size of a run. */
export function resolveSettings(options: CheckOptions): CheckSettings {
  const isCi = process.env["CI"] === "true";
  const wantsQuick =
    (options.quick ?? options.smoke) === true &&
    options.full !== true &&
    options.thoroughSeconds === undefined;
  const stressSeconds = wantsQuick ? quickSeconds : options.thoroughSeconds;
  const full = options.full ?? (isCi && (stressSeconds ?? Infinity) >= leastThoroughSeconds);
  return {
    seed: options.seed ?? 1,
    timeoutMs: options.timeoutMs ?? ((options.full ?? isCi) ? 60_000 : 30_000),
    measureSlowness: options.measureSlowness ?? measureSlowness,
    size: wantsQuick ? "quick" : sizeFor(stressSeconds ?? 0, full),
    full,
    stressSeconds,
    replay: options.life,
    ...(wantsQuick && options.smoke === true && { isSmoke: true }),
    maxHandles: options.maxHandles,
  };
}

function sizeFor(stressSeconds: number, full: boolean): RunSize {
  if (stressSeconds > 0 && stressSeconds < leastThoroughSeconds) return "minimal";
  return full ? "full" : "default";
}
