/** Fills in the lists of docs/specification.md: the requirements of each section, and the mutants that prove them. */

import { type Requirement, requirements } from "../../packages/conformance/src/index.ts";
import { mutants } from "../../packages/conformance-mutants/src/index.ts";

/** Stands above a list and says what is in it; the list ends where the next text begins. */
const mark = /(<!-- npm run spec: (.+) -->\n)(?:\n?(?:- .*\n(?: .*\n)*)+)?/g;

/**
 * The text with each list as it should be. The requirements from one number on go into the list that says so, up to
 * the number with which another list begins. Throws if there is no list for one, or if a mark says something else.
 */
export function withLists(spec: string, all: readonly Requirement[] = requirements): string {
  const firsts = [...spec.matchAll(mark)].flatMap(([, , what = ""]) => firstId(what) ?? []);
  const lists = Map.groupBy(all, ({ id }) => listOf(id, firsts));
  return spec.replace(mark, (_, line: string, what: string) => {
    const first = firstId(what);
    if (first === undefined && what !== "mutants")
      throw new Error(
        `docs/specification.md asks for "${what}": it can have "mutants" or "requirements from CORE-001"`,
      );
    const items = first === undefined ? all.map(mutantItem) : (lists.get(first) ?? []).map(item);
    return `${line}\n${items.join("\n")}\n`;
  });
}

function firstId(what: string): string | undefined {
  return /^requirements from ([A-Z]+-\d{3})$/.exec(what)?.[1];
}

/** The nearest number below, or this one, with which a list begins. */
function listOf(id: string, firsts: readonly string[]): string {
  const chapter = id.slice(0, id.indexOf("-") + 1);
  const found = firsts
    .filter((first) => first.startsWith(chapter) && first <= id)
    .toSorted()
    .at(-1);
  if (found === undefined)
    throw new Error(
      `docs/specification.md has no list for ${id}: put <!-- npm run spec: requirements from ${id} --> where it belongs`,
    );
  return found;
}

function item({ id, level, since, title }: Requirement): string {
  return `- **${id}** ${level}${since === undefined ? "" : ` (since ${since})`}: ${title}`;
}

/** The mutants that are made for a requirement, and how many others it kills besides. */
function mutantItem({ id }: Requirement): string {
  const all = mutants.filter(({ breaks }) => breaks.includes(id));
  const own = all.filter(({ breaks }) => breaks[0] === id);
  const shown = own.length > 0 ? own : all;
  const more = all.length - shown.length;
  const others = more === 0 ? "" : `, and ${more} more`;
  return `- ${id}: ${shown.map((mutant) => mutant.id).join(", ")}${others}`;
}
