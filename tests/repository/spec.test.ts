/**
 * Pages mention only requirements and error codes that exist, and the specification lists every
 * requirement.
 */

import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type Requirement, requirements } from "@engenho/conformance";
import { errorCodes } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { withLists } from "../../tools/spec/spec-lists.ts";

const repository = join(import.meta.dirname, "../..");
const read = (page: string): string => readFileSync(join(repository, page), "utf8");

test("every number that a page refers to is one of a requirement", () => {
  const ids = new Set(requirements.map(({ id }) => id));
  const pages = globSync(["*.md", "docs/**/*.md", "packages/*/README.md"], { cwd: repository });
  const named = pages.flatMap((page) =>
    [...read(page).matchAll(/\b(?:CORE|WATCH|SNAP|CONC|DUR|EXT)-\d{3}\b/g)].map(([id]) => id),
  );
  expect(named.length).toBeGreaterThan(0);
  expect(named.filter((id) => !ids.has(id))).toEqual([]);
});

test("there is a line for every error code, and for no other", () => {
  const section = /^## Error codes$(.*?)^## /ms.exec(read("docs/using-a-store.md"))?.[1] ?? "";
  expect([...section.matchAll(/^\| `(\w+)`/gm)].map(([, code]) => code)).toEqual([...errorCodes]);
});

describe("npm run spec", () => {
  const mark = (what: string): string => `<!-- npm run spec: ${what} -->\n`;
  const requirement = (id: string, more: Partial<Requirement> = {}): Requirement => ({
    id,
    level: "MUST",
    profile: "core",
    section: "get",
    title: `Title of ${id}.`,
    ...more,
    check: () => Promise.resolve(),
  });

  test("puts each requirement under the marker of its section, and leaves the prose alone", () => {
    const spec = [
      `Before.\n\n${mark('section "get"')}`,
      "- **CORE-009** MUST: Gone,\n  with a second line.\n",
      "\nBetween.\n\n- Prose too.\n",
      `\n${mark('section "list"')}\n## After\n`,
    ].join("");
    const all = [
      requirement("CORE-002", { level: "SHOULD" }),
      requirement("CORE-011", { since: "1.3.0", section: "list" }),
      requirement("CORE-127"),
    ];
    const filled = withLists(spec, all);
    expect(filled).toBe(
      [
        `Before.\n\n${mark('section "get"')}`,
        "\n- **CORE-002** SHOULD: Title of CORE-002.\n- **CORE-127** MUST: Title of CORE-127.\n",
        "\nBetween.\n\n- Prose too.\n",
        `\n${mark('section "list"')}`,
        "\n- **CORE-011** MUST (since 1.3.0): Title of CORE-011.\n\n## After\n",
      ].join(""),
    );
    expect(withLists(filled, all)).toBe(filled);
  });

  test("refuses a requirement without a list", () => {
    const { section: _, ...unplaced } = requirement("CORE-009");
    expect(() => withLists("", [requirement("CORE-009")])).toThrow("no list for CORE-009");
    expect(() => withLists("", [unplaced])).toThrow("CORE-009 has no section");
  });

  test("refuses an empty list, a second list, and a list of something else", () => {
    const get = mark('section "get"');
    expect(() => withLists(get, [])).toThrow('asks for the section "get"');
    expect(() => withLists(get + get, [requirement("CORE-009")])).toThrow('"get" twice');
    expect(() => withLists(mark("requirements"), [])).toThrow(
      'docs/specification.md asks for "requirements"',
    );
  });
});
