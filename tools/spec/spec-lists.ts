/** Generates the requirement lists of docs/specification.md. */

import { type Requirement, requirements } from "../../packages/conformance/src/index.ts";

/** Matches a marker comment and the generated list below it. */
const marker = /(<!-- npm run spec: (.+) -->\n)(?:\n?(?:- .*\n(?: .*\n)*)+)?/g;

/**
 * Returns the page with every list regenerated. A marker names the first id of its list, and the
 * list ends before the next marker's id. Throws if a requirement belongs to no list or a marker is
 * invalid.
 */
export function withLists(spec: string, all: readonly Requirement[] = requirements): string {
  const firsts = [...spec.matchAll(marker)].flatMap(([, , text = ""]) => firstId(text) ?? []);
  const lists = Map.groupBy(all, ({ id }) => listOf(id, firsts));
  return spec.replace(marker, (_, line: string, text: string) => {
    const first = firstId(text);
    if (first === undefined)
      throw new Error(
        `docs/specification.md asks for "${text}"; write a marker as "requirements from CORE-001"`,
      );
    return `${line}\n${(lists.get(first) ?? []).map(listItem).join("\n")}\n`;
  });
}

function firstId(text: string): string | undefined {
  return /^requirements from ([A-Z]+-\d{3})$/.exec(text)?.[1];
}

/** The first id of the list that `id` belongs to. */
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
