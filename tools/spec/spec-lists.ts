/** Generates the requirement lists of docs/specification.md. */

import { type Requirement, requirements } from "../../packages/conformance/src/index.ts";

/** Matches a marker comment and the generated list below it. */
const marker = /(<!-- npm run spec: (.+) -->\n)(?:\n?(?:- .*\n(?: .*\n)*)+)?/g;

/**
 * Returns the page with every list regenerated. A marker names the section whose requirements it
 * lists. Throws unless the markers name each section of the requirements once, and no other.
 */
export function withLists(spec: string, all: readonly Requirement[] = requirements): string {
  const unlisted = Map.groupBy(all, sectionOf);
  const page = spec.replace(marker, (_, line: string, text: string) => {
    const section = sectionIn(text);
    const list = unlisted.get(section);
    if (list === undefined)
      throw new Error(
        `docs/specification.md asks for the section "${section}" twice, or no requirement is in it`,
      );
    unlisted.delete(section);
    return `${line}\n${list.map(listItem).join("\n")}\n`;
  });
  const [left] = [...unlisted.values()].flat();
  if (left === undefined) return page;
  throw new Error(
    `docs/specification.md has no list for ${left.id}; add <!-- npm run spec: section "${left.section}" --> to it`,
  );
}

function sectionOf({ id, section }: Requirement): string {
  if (section !== undefined) return section;
  throw new Error(`${id} has no section; put the requirements of its file into inSection()`);
}

function sectionIn(text: string): string {
  const section = /^section "([^"]+)"$/.exec(text)?.[1];
  if (section !== undefined) return section;
  throw new Error(`docs/specification.md asks for "${text}"; write a marker as: section "apply"`);
}

function listItem({ id, level, since, title }: Requirement): string {
  return `- **${id}** ${level}${since === undefined ? "" : ` (since ${since})`}: ${title}`;
}
