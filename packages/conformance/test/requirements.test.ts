/** How requirements are numbered, worded and explained. */

import { expect, test } from "vitest";
import { requirements } from "../src/requirements/index.ts";

test.each(["CONC", "EXT", "WATCH", "SNAP", "DUR"])(
  "ids of %s are counted from 001 without a gap",
  (chapter) => {
    const chapterRequirements = requirements.filter(({ id }) => id.startsWith(chapter));
    const ids = chapterRequirements.map(
      (_, index) => `${chapter}-${String(index + 1).padStart(3, "0")}`,
    );
    expect(chapterRequirements.map(({ id }) => id)).toEqual(ids);
  },
);

test("no number is used twice, and each belongs to its profile", () => {
  const ids = requirements.map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  const prefixes = {
    core: "CORE",
    watch: "WATCH",
    snapshot: "SNAP",
    concurrency: "CONC",
    durability: "DUR",
    external: "EXT",
  };
  for (const { id, profile } of requirements)
    expect(id).toMatch(new RegExp(`^${prefixes[profile]}-\\d{3}$`));
});

test("one that is younger than its major version says which version it came with", () => {
  for (const { since } of requirements) expect(since ?? "0.1.0").toMatch(/^\d+\.\d+\.0$/);
});

test("no title stands twice", () => {
  expect(new Set(requirements.map(({ title }) => title)).size).toBe(requirements.length);
});

/** One sentence or more, ended. */
const sentence = /^[A-Z`].*\.$/s;

test("each has a reason, which does not repeat its title", () => {
  const without = requirements.filter(
    ({ title, why = "" }) => !sentence.test(why) || why === title,
  );
  expect(without.map(({ id }) => id)).toEqual([]);
});

test("no two have the same reason", () => {
  expect(new Set(requirements.map(({ why }) => why)).size).toBe(requirements.length);
});

test("hints say something, where there are any", () => {
  const ill = requirements.filter(({ fix }) => fix !== undefined && !sentence.test(fix));
  expect(ill.map(({ id }) => id)).toEqual([]);
});
