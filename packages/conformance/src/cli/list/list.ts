/** `conformance list`: the requirements, for people or as JSON. */

import { UsageError } from "@engenho/sdk/internal";
import { applicability } from "../../requirements/applicability.ts";
import { requirements } from "../../requirements/index.ts";
import type { Requirement } from "../../requirements/requirement.ts";
import { isProvisional } from "../../run/describe-requirement.ts";
import { selectRequirements } from "../../run/select-requirements.ts";
import { joinFilters, profileNamed, readOptions, withoutScriptSeparator } from "../read-options.ts";
import type { Subcommand } from "../subcommand.ts";
import { listLines } from "./list-lines.ts";

const help = `Usage: conformance list [options]

Prints the requirements: id, level, profile, sentence.

Options:
  --profile NAME   only this profile (may be repeated)
  --filter TEXT    only requirements with this in their id or title (may be repeated); also takes
                   ids joined by commas, or a /regular expression/
  --json           as JSON, with what \`conformance explain\` says of each
  --help           print this`;

export const list: Subcommand = {
  name: "list",
  parameters: "",
  summary: "print the requirements",
  async run(args, terminal) {
    const { values, positionals } = readOptions(withoutScriptSeparator(args), options);
    if (values.help) {
      terminal.line(help);
      return 0;
    }
    if (positionals[0] !== undefined)
      throw new UsageError(`list takes no "${positionals[0]}"; --filter narrows it`);
    const selection = {
      profiles: values.profile?.map(profileNamed),
      filter: joinFilters(values.filter),
    };
    const selected = selectRequirements(requirements, selection);
    if (values.json) terminal.line(JSON.stringify(selected.map(asData), null, 2));
    else for (const line of listLines(selected)) terminal.line(line);
    return 0;
  },
};

const options = {
  profile: { type: "string", multiple: true },
  filter: { type: "string", multiple: true },
  json: { type: "boolean" },
  help: { type: "boolean", short: "h" },
} as const;

/** One requirement as JSON. Undefined fields are omitted. */
function asData(requirement: Requirement): Readonly<Record<string, unknown>> {
  const { id, level, profile, title, since, why, fix } = requirement;
  return {
    id,
    level,
    profile,
    title,
    since,
    provisional: isProvisional(requirement) || undefined,
    applies: applicability(requirement),
    why,
    fix,
  };
}
