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
    title: `Title of ${id}.`,
    ...more,
    check: () => Promise.resolve(),
  });

  test("puts each requirement under the nearest number below it, and leaves the prose alone", () => {
    const spec = [
      `Before.\n\n${mark("requirements from CORE-001")}`,
      "- **CORE-009** MUST: Gone,\n  with a second line.\n",
      "\nBetween.\n\n- Prose too.\n",
      `\n${mark("requirements from CORE-010")}\n## After\n`,
    ].join("");
    const all = [
      requirement("CORE-002", { level: "SHOULD" }),
      requirement("CORE-003"),
      requirement("CORE-011", { since: "1.3.0" }),
    ];
    const filled = withLists(spec, all);
    expect(filled).toBe(
      [
        `Before.\n\n${mark("requirements from CORE-001")}`,
        "\n- **CORE-002** SHOULD: Title of CORE-002.\n- **CORE-003** MUST: Title of CORE-003.\n",
        "\nBetween.\n\n- Prose too.\n",
        `\n${mark("requirements from CORE-010")}`,
        "\n- **CORE-011** MUST (since 1.3.0): Title of CORE-011.\n\n## After\n",
      ].join(""),
    );
    expect(withLists(filled, all)).toBe(filled);
  });

  test("puts several ranges into one list", () => {
    const spec = mark("requirements from CORE-001, CORE-003") + mark("requirements from CORE-002");
    const all = ["CORE-001", "CORE-002", "CORE-004"].map((id) => requirement(id));
    expect(withLists(spec, all).match(/(?<=\*\*CORE-)\d+/g)).toEqual(["001", "004", "002"]);
  });

  test("refuses a requirement without a list, and a list of something else", () => {
    const spec = mark("requirements from CORE-010");
    expect(() => withLists(spec, [requirement("CORE-009")])).toThrow("no list for CORE-009");
    expect(() => withLists(spec, [requirement("DUR-011")])).toThrow("no list for DUR-011");
    expect(() => withLists(mark("requirements"), [])).toThrow(
      'docs/specification.md asks for "requirements"',
    );
  });
});
