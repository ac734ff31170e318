/** Builds the command that repeats a result. */

import { installedCommand, shellQuote } from "@engenho/sdk/internal";
import { type RecordedSize, sizeOptions } from "../run/recorded-size.ts";
import type { RunOptions } from "../run/run-options.ts";
import type { CheckOptions } from "../stores/check-settings.ts";
import type { Report, RequirementReport, SubjectReport } from "../verdict/report.ts";

/** The command that takes a cluster file, and gives it to the suite as the address `mix:FILE`. */
export const mixCommand: string = `${installedCommand("engenho")} test`;

/** The parts of a report that describe how the command was run. */
export type Invocation = Pick<Report, "command" | "commandOptions" | "seed" | "full"> & {
  readonly settings?: RecordedSize & { readonly workers?: number };
  readonly selection?: Report["selection"];
};

/** The options that can be read back from a report. */
type RecordedOptions = Pick<CheckOptions, "quick" | "thoroughSeconds" | "life"> &
  Pick<Report, "seed" | "full">;

/**
 * How a replay repeats an option: as the user has given it, or as the report records it, which
 * includes defaults.
 */
type Repetition =
  | "not repeated"
  | { readonly given: (options: CheckOptions) => string[] }
  | { readonly recorded: (options: RecordedOptions) => string[] };

/** A record, so that a new option does not compile without its row. Flags appear in this order. */
const repetitions: Readonly<Record<keyof CheckOptions, Repetition>> = {
  maxHandles: { given: ({ maxHandles }) => flag("--max-handles", maxHandles) },
  timeoutMs: { given: ({ timeoutMs }) => flag("--timeout", timeoutMs && timeoutMs / 1_000) },
  // Node's argument parser accepts a negative value only after an equals sign.
  seed: { recorded: ({ seed }) => (seed < 0 ? [`--seed=${seed}`] : flag("--seed", seed)) },
  full: { recorded: ({ full }) => (full ? ["--full"] : []) },
  quick: { recorded: ({ quick }) => (quick === true ? ["--quick"] : []) },
  thoroughSeconds: {
    recorded: ({ thoroughSeconds }) => flag("--scenario-seconds", thoroughSeconds),
  },
  life: { recorded: ({ life }) => flag("--scenario", life) },
  // Its size is repeated as `quick`, and its selection by `wholeRunOptions`.
  smoke: "not repeated",
  // A function has no flag.
  measureSlowness: "not repeated",
};

const repeated = Object.values(repetitions).filter((each) => each !== "not repeated");

function flag(name: string, value: string | number | undefined): string[] {
  return value === undefined ? [] : [name, String(value)];
}

/** The flags that a replay repeats only if the run was given them, such as limits. */
export function givenOptions(options: RunOptions): string[] {
  return [
    ...flag("--concurrency", options.concurrency),
    ...repeated.flatMap((each) => ("given" in each ? each.given(options) : [])),
  ];
}

/**
 * The options that run one requirement again with the same random choices. If it passed alone, they
 * repeat the whole selection instead.
 */
export function replayOptions(
  { id, life, passedAlone }: Pick<RequirementReport, "id" | "life" | "passedAlone">,
  invocation: Invocation,
): string {
  const { seed, full, settings } = invocation;
  const isWholeRun = passedAlone === true;
  const options = { seed, full, ...sizeOptions(settings), life: isWholeRun ? undefined : life };
  return [
    ...(isWholeRun ? wholeRunOptions(invocation) : [`--filter ${shellQuote(id)}`]),
    ...repeated.flatMap((each) => ("recorded" in each ? each.recorded(options) : [])),
  ].join(" ");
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
  const command = wholeCommand(invocation, subjects);
  if (command === undefined) return undefined;
  const [only] = subjects.length === 1 ? subjects : [];
  const result = only?.requirements.find((each) => each.id === id) ?? { id };
  return `${command} ${replayOptions(result, invocation)}`;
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
