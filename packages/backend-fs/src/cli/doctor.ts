/**
 * `engenho-fs doctor`: runs every check on a root, even while another process has the store open.
 */

import { UsageError } from "@engenho/sdk/internal";
import type { CommandResult, Command } from "./command.ts";
import { platformFindings } from "./platform-findings.ts";
import { storeFindings } from "./store-findings.ts";

/** Exits with 1 if it finds a problem, and with 2 if a requested check could not be run. */
export const doctor: Command = {
  name: "doctor",
  summary: "check the filesystem, the profile if one is given, and the store",
  options: ["profile", "durability"],
  needsProfile: false,
  async run(request) {
    const { root, durability, profile } = request;
    if (profile !== undefined && durability !== undefined)
      throw new UsageError(
        "--durability cannot be combined with --profile, which already sets it; remove one",
      );
    const all = [...(await platformFindings(request)), await storeFindings(root)];
    const problems = all.flatMap((findings) => findings.problems);
    const unknown = all.flatMap((findings) => findings.unknown);
    return {
      ...summarize(problems.length, unknown.length, {
        heading: root,
        sections: all.flatMap(({ sections }) => sections),
      }),
      data: Object.assign(
        { root, healthy: problems.length === 0 && unknown.length === 0, problems, unknown },
        ...all.map(({ data }) => data),
      ) as object,
    };
  },
};

function summarize(
  problems: number,
  unknown: number,
  lines: Omit<CommandResult["lines"], "verdict">,
): Pick<CommandResult, "status" | "lines"> {
  if (problems > 0) {
    const text = problems === 1 ? "1 problem" : `${problems} problems`;
    return { status: 1, lines: { ...lines, verdict: { text, mark: "bad" } } };
  }
  if (unknown > 0) {
    const text = "no problems found, but some checks could not be run";
    return { status: 2, lines: { ...lines, verdict: { text, mark: "note" } } };
  }
  return { status: 0, lines: { ...lines, verdict: { text: "healthy", mark: "good" } } };
}
