/** Formats the explanation of one requirement. */

import { existsSync } from "node:fs";
import { applicability } from "../../requirements/applicability.ts";
import type { Requirement } from "../../requirements/requirement.ts";
import { isProvisional } from "../../run/describe-requirement.ts";
import type { Paint } from "../paint.ts";
import { wrap } from "../wrap.ts";

/** The line width. A narrower terminal wraps the lines again. */
const width = 92;

/**
 * The requirement's sentence, when it applies, its reason, its fix, the bugs that it finds, and the
 * command that runs it.
 */
export function explainLines(
  requirement: Requirement,
  command: string,
  paint: Paint,
  bugs: readonly string[] = [],
): string[] {
  const { id, level, profile, title, since, why, fix } = requirement;
  // `conformance init` creates conformance.ts. Any other file name is unknown, so show a
  // placeholder.
  const subject = existsSync("conformance.ts") ? "./conformance.ts" : "./my-backend.ts";
  const standing = isProvisional(requirement)
    ? `added in ${since}; does not affect the result until the next major version`
    : undefined;
  const fields: readonly (readonly [string, string | undefined])[] = [
    ["applies", applicability(requirement)],
    ["provisional", standing],
    ["why", why],
    ["to fix", fix],
    ["finds", bugs.length === 0 ? undefined : `a backend that ${bugs.join("; ")}`],
  ];
  return [
    `${paint.bold(id)} ${level}, profile ${profile}`,
    ...wrap(title, width, "  "),
    "",
    ...fields.flatMap(([name, text]) => (text === undefined ? [] : field(name, text, paint))),
    // Not wrapped, so that it can be copied.
    `${heading("run", paint)}${command} ${subject} --filter ${id}`,
  ];
}

function field(name: string, text: string, paint: Paint): string[] {
  const [first = "", ...rest] = wrap(text, width, "               ");
  return [heading(name, paint) + first.trimStart(), ...rest];
}

function heading(name: string, paint: Paint): string {
  return `  ${paint.dim(name.padEnd(13))}`;
}
