/** Generates the requirement lists of docs/specification.md. */

import { type Requirement, requirements } from "../../packages/conformance/src/index.ts";

/** Matches a marker comment and the generated list below it. */
const marker = /(<!-- npm run spec: (.+) -->\n)(?:\n?(?:- .*\n(?: .*\n)*)+)?/g;

/**
 * Returns the page with every list regenerated. A marker names the first id of each range in its
 * list, and a range ends before the next id that any marker names. Throws if a requirement belongs
 * to no list or a marker is invalid.
 */
export function withLists(spec: string, all: readonly Requirement[] = requirements): string {
  const firsts = [...spec.matchAll(marker)].flatMap(([, , text = ""]) => firstIds(text) ?? []);
  const lists = Map.groupBy(all, ({ id }) => listOf(id, firsts));
  return spec.replace(marker, (_, line: string, text: string) => {
    const own = firstIds(text);
    if (own === undefined)
      throw new Error(
        `docs/specification.md asks for "${text}"; write a marker as "requirements from CORE-001"`,
      );
    return `${line}\n${own
      .flatMap((first) => lists.get(first) ?? [])
      .map(listItem)
      .join("\n")}\n`;
  });
}

function firstIds(text: string): string[] | undefined {
  return /^requirements from ([A-Z]+-\d{3}(?:, [A-Z]+-\d{3})*)$/.exec(text)?.[1]?.split(", ");
}

/** The first id of the range that `id` belongs to. */
function listOf(id: string, firsts: readonly string[]): string {
  const chapter = id.slice(0, id.indexOf("-") + 1);
  const found = firsts
    .filter((first) => first.startsWith(chapter) && first <= id)
    .toSorted()
    .at(-1);
  if (found === undefined)
    throw new Error(
      `docs/specification.md has no list for ${id}; add <!-- npm run spec: requirements from ${id} --> to its section`,
    );
  return found;
}

function listItem({ id, level, since, title }: Requirement): string {
  return `- **${id}** ${level}${since === undefined ? "" : ` (since ${since})`}: ${title}`;
}
