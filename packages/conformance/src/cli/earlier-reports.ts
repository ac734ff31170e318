/** Removes the reports of an earlier run, so that none can be taken for this run's. */

import { rmSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { filesOf, interopFile } from "../report/report-files.ts";

/** The options and subcommands that start no run. */
const otherOptions = ["--help", "-h", "--version", "--list", "--remove-kept"];
const otherSubcommands = new Set(["init", "list", "explain"]);

/**
 * Removes the files that this command line asks to have written. It reads only the options that
 * name them, because a mistake in another one must not leave a passing report either.
 */
export function removeEarlierReports(args: readonly string[]): void {
  const { values } = parseArgs({
    args: [...args],
    options: { report: { type: "string" }, format: { type: "string", multiple: true } },
    strict: false,
  });
  const { report, format } = values;
  const [first = ""] = args;
  if (typeof report !== "string" || report === "") return;
  if (otherSubcommands.has(first) || otherOptions.some((name) => args.includes(name))) return;
  removeReports(report, first === "interop" ? [interopFile] : filesOf(format));
}

/** Removes as many of these files as it can. */
export function removeReports(directory: string, names: readonly string[]): void {
  for (const name of names) {
    try {
      rmSync(join(directory, name), { force: true });
    } catch {
      // `prepareReportDirectory` meets the same error, and reports it.
    }
  }
}
