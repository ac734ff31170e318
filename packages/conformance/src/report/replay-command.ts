/** Builds the command that repeats a result. */

import { installedCommand, shellQuote } from "@engenho/sdk/internal";
import type { RunOptions } from "../run/run-options.ts";
import type { Report, RequirementReport, SubjectReport } from "../verdict/report.ts";

/** The command that takes a cluster file, and gives it to the suite as the address `mix:FILE`. */
export const mixCommand: string = `${installedCommand("engenho")} test`;

/** The settings that decide which cases a requirement runs. */
export interface ReplaySettings {
  readonly seed: number;
  readonly full: boolean;
  readonly scenarioSeconds?: number | undefined;
  readonly quick?: boolean | undefined;
}

/** The parts of a report that describe how the command was run. */
export type Invocation = Pick<Report, "command" | "commandOptions" | "seed" | "full"> & {
  readonly settings?: Pick<ReplaySettings, "scenarioSeconds" | "quick"> & {
    readonly workers?: number;
  };
  readonly selection?: Report["selection"];
};

/**
 * The options that run one requirement again with the same random choices. If it passed alone, they
 * repeat the whole selection instead.
 */
export function replayOptions(
  { id, life, passedAlone }: Pick<RequirementReport, "id" | "life" | "passedAlone">,
  { seed, full, scenarioSeconds, quick }: ReplaySettings,
  wholeRun: readonly string[] = [],
): string {
  const options = passedAlone === true ? [...wholeRun] : [`--filter ${shellQuote(id)}`];
  // Node's argument parser accepts a negative value only after an equals sign.
  options.push(seed < 0 ? `--seed=${seed}` : `--seed ${seed}`);
  if (full) options.push("--full");
  if (quick === true) options.push("--quick");
  else if (scenarioSeconds !== undefined) options.push(`--scenario-seconds ${scenarioSeconds}`);
  if (life !== undefined && passedAlone !== true) options.push(`--scenario ${life}`);
  return options.join(" ");
}

/** The options that put the same checks side by side again. */
function wholeRunOptions({ selection, settings }: Invocation): string[] {
  const { profiles, filter, ids, smoke, skipped = [] } = selection ?? {};
  const pattern = ids === undefined ? filter : `/^(${ids.join("|")})$/`;
  return [
    ...(smoke === true ? ["--smoke"] : []),
    ...(profiles ?? []).map((profile) => `--profile ${profile}`),
    ...(typeof pattern === "string" ? [`--filter ${shellQuote(pattern)}`] : []),
    ...skipped.map((id) => `--skip ${shellQuote(id)}`),
    ...(settings?.workers === undefined ? [] : [`--workers ${settings.workers}`]),
  ];
}

/**
 * The command that checks one requirement again for these subjects. Returns undefined if the
 * report did not come from the command.
 *
 * @example
 * replayCommand(report, [subject], "CORE-044");
 * // npx conformance ./my-backend.ts --filter CORE-044 --seed 7
 */
export function replayCommand(
  invocation: Invocation,
  subjects: readonly Pick<SubjectReport, "module" | "address" | "program" | "requirements">[],
  id: string,
): string | undefined {
  const { seed, full, settings } = invocation;
  const command = wholeCommand(invocation, subjects);
  if (command === undefined) return undefined;
  const [only] = subjects.length === 1 ? subjects : [];
  const result = only?.requirements.find((each) => each.id === id) ?? { id };
  const options = replayOptions(result, { seed, full, ...settings }, wholeRunOptions(invocation));
  return `${command} ${options}`;
}

/** The command that runs the whole suite on these subjects, at its default size. */
export function wholeCommand(
  { command, commandOptions = [] }: Invocation,
  subjects: readonly Pick<SubjectReport, "module" | "address" | "program">[],
): string | undefined {
  const targets = subjects.flatMap(
    ({ module, address, program }) => module ?? address ?? program ?? [],
  );
  if (command === undefined || targets.length === 0) return undefined;
  const typed = command === mixCommand ? targets.map((each) => each.replace(/^mix:/, "")) : targets;
  return `${command} ${[...typed, ...commandOptions].map(shellQuote).join(" ")}`;
}

/** The flags for the limits that a run was given, because a result can depend on them. */
export function limitOptions({ concurrency, maxHandles, timeoutMs }: RunOptions): string[] {
  const words: string[] = [];
  if (concurrency !== undefined) words.push("--concurrency", String(concurrency));
  if (maxHandles !== undefined) words.push("--max-handles", String(maxHandles));
  if (timeoutMs !== undefined) words.push("--timeout", String(timeoutMs / 1_000));
  return words;
}
