/** Reads the command line. */

import { profiles } from "../runner/select-requirements.ts";
import { type ReportFormat, reportFormats } from "../report/formats.ts";
import type { Profile } from "../requirements/requirement.ts";
import { integer, milliseconds, profileNamed, readOptions } from "./read-options.ts";
import { subcommandHelp } from "./subcommands.ts";
import { UsageError } from "./usage-error.ts";

/** What the command was asked to do. */
export interface Arguments {
  readonly subjects: readonly string[];
  readonly profiles: readonly Profile[] | undefined;
  readonly filter: string | undefined;
  readonly seed: number | undefined;
  readonly timeoutMs: number | undefined;
  /** How long random lives of a store are tried; undefined is a few lives. */
  readonly thoroughSeconds: number | undefined;
  /** One of them to repeat. */
  readonly life: string | undefined;
  /** Where the report goes; nowhere by default. */
  readonly reportDirectory: string | undefined;
  /** The formats that the report is wanted in; undefined is all of them. */
  readonly formats: readonly ReportFormat[] | undefined;
  readonly full: boolean | undefined;
  readonly verbose: boolean;
  /** What to print instead of running anything. */
  readonly print: "help" | "version" | "list" | undefined;
}

/** The text of `--help`. */
export const helpText: string = `Usage: conformance <subject.ts…> [options]
       conformance <subcommand> …

Holds the backends that these modules export to the requirements of the store contract.

Subcommands (each with --help):
${subcommandHelp}

Options:
  --profile NAME   only this profile: ${profiles.join(", ")} (may be repeated)
  --filter TEXT    only requirements with this in their id or title; /…/ is a regular expression
  --seed N         make other random choices, or those of an earlier run (default: 1)
  --thorough       go on with other and larger lives of a store for two minutes
  --lives S        the same for S seconds; below 10 it is a quick look that leaves out large stores
  --life STEPS     repeat one of those lives, as a failure names it
  --timeout S      seconds without progress after which a check is given up (default: 30; 60 with CI=true)
  --report DIR     write the report into DIR: conformance.html, .md, .xml (JUnit), .json, badge.svg, badge.json
  --format NAME    with --report, only this: ${reportFormats.join(", ")} (may be repeated)
  --list           print the requirements and stop
  --verbose        print every requirement, and failures with their stacks
  --version        print the version
  --help           print this

Exit status: 0 every profile of every subject is conformant, 1 not, 2 the suite cannot run, or the machine was too slow to
tell, 137 a subject held the event loop for ten times --timeout and was ended by force.`;

/** Throws a UsageError for anything that the help text does not offer. */
export function parseArguments(args: readonly string[]): Arguments {
  const { values, positionals } = readOptions(
    args.map((arg) =>
      arg.replace(/^--scenario-seconds\b/, "--lives").replace(/^--scenario\b/, "--life"),
    ),
    options,
  );
  const print = values.help
    ? "help"
    : values.version
      ? "version"
      : values.list
        ? "list"
        : undefined;
  if (print === undefined && positionals.length === 0) {
    throw new UsageError("no subject given");
  }
  const formats = values.format?.map(formatNamed);
  if (values.format !== undefined && values.report === undefined) {
    throw new UsageError(
      "--format says how a report is written, and --report DIR where: give both",
    );
  }
  return {
    subjects: positionals,
    profiles: values.profile?.map(profileNamed),
    filter: values.filter,
    seed: values.seed === undefined ? undefined : integer("--seed", values.seed),
    timeoutMs: values.timeout === undefined ? undefined : milliseconds("--timeout", values.timeout),
    thoroughSeconds:
      values.lives !== undefined
        ? milliseconds("--lives", values.lives) / 1_000
        : values.thorough
          ? 120
          : undefined,
    life: values.life === undefined ? undefined : life(values.life),
    reportDirectory: values.report,
    formats,
    full: values.full,
    verbose: values.verbose ?? false,
    print,
  };
}

const options = {
  profile: { type: "string", multiple: true },
  filter: { type: "string" },
  seed: { type: "string" },
  full: { type: "boolean" },
  thorough: { type: "boolean" },
  lives: { type: "string" },
  life: { type: "string" },
  timeout: { type: "string" },
  report: { type: "string" },
  format: { type: "string", multiple: true },
  list: { type: "boolean" },
  verbose: { type: "boolean" },
  version: { type: "boolean" },
  help: { type: "boolean", short: "h" },
} as const;

/** `12:0x1,7x30`: the number of a life, and its steps with their sizes. */
function life(text: string): string {
  if (/^\d+:\d+x\d+(?:,\d+x\d+)*$/.test(text)) return text;
  throw new UsageError(`--life ${text} names no steps, as 12:0x1,7x30 does`);
}

function formatNamed(name: string): ReportFormat {
  const format = reportFormats.find((each) => each === name);
  if (format !== undefined) return format;
  throw new UsageError(`--format ${name} is none of ${reportFormats.join(", ")}`);
}
