/** `conformance explain`: what a requirement is for, and what to do about a failure. */

import { UsageError } from "@engenho/sdk/internal";
import { requirements } from "../../requirements/index.ts";
import type { Profile, Requirement } from "../../requirements/requirement.ts";
import { commandAsRun } from "../command-as-run.ts";
import { listLines } from "../list/list-lines.ts";
import { readOptions } from "../read-options.ts";
import type { Subcommand } from "../subcommand.ts";
import { explainLines } from "./explain-lines.ts";
import { nearestIds } from "./nearest-ids.ts";

const help = `Usage: conformance explain <id or profile…>

For each requirement, prints what it demands, which backends it applies to, why, and how to fix a failure.
For a profile (watch or WATCH), lists its requirements.

Options:
  --help           print this help

Example: conformance explain WATCH-007 SNAP-013`;

export const explain: Subcommand = {
  name: "explain",
  parameters: "<id…>",
  summary: "explain a requirement and how to fix a failure",
  async run(args, terminal) {
    const { values, positionals } = readOptions(args, { help: { type: "boolean", short: "h" } });
    if (values.help) {
      terminal.line(help);
      return 0;
    }
    if (positionals.length === 0) throw new UsageError("no requirement given");
    const profile = positionals.length === 1 ? profileMeant(positionals[0]) : undefined;
    if (profile !== undefined) {
      const all = requirements.filter((each) => each.profile === profile);
      for (const line of listLines(all)) terminal.line(line);
      return 0;
    }
    // Resolve every id first, so that an unknown one fails before anything is printed.
    const wanted = positionals.map(requirementNamed);
    const command = commandAsRun(process.argv[1]);
    // Loaded on demand: no other command needs them.
    const { knownBugs } = await import("./known-bugs.ts");
    for (const [index, requirement] of wanted.entries()) {
      if (index > 0) terminal.line("");
      const bugs = knownBugs[requirement.id] ?? [];
      for (const line of explainLines(requirement, command, terminal.paint, bugs))
        terminal.line(line);
    }
    return 0;
  },
};

/** Finds a profile by its name or by the prefix of its ids. */
function profileMeant(text = ""): Profile | undefined {
  const prefix = `${text.toUpperCase()}-`;
  return requirements.find(
    ({ id, profile }) => profile === text.toLowerCase() || id.startsWith(prefix),
  )?.profile;
}

/** Accepts `WATCH-007` and short forms such as `watch-7`. */
function requirementNamed(text: string): Requirement {
  const id = text
    .toUpperCase()
    .replace(/-(\d+)$/, (_, digits: string) => `-${digits.padStart(3, "0")}`);
  const found = requirements.find((requirement) => requirement.id === id);
  if (found !== undefined) return found;
  const ids = requirements.map((requirement) => requirement.id);
  const nearest = nearestIds(text, ids);
  throw new UsageError(`${text} is not a requirement; the closest ids are ${nearest.join(", ")}`);
}
