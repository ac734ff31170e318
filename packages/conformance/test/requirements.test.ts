/** How requirements are numbered, worded and explained. */

import { expect, test } from "vitest";
import { requirements } from "../src/requirements/index.ts";

test.each(["CONC", "EXT", "WATCH", "SNAP", "DUR"])(
  "the %s ids run from 001 without a gap",
  (chapter) => {
    const chapterRequirements = requirements.filter(({ id }) => id.startsWith(chapter));
    const ids = chapterRequirements.map(
      (_, index) => `${chapter}-${String(index + 1).padStart(3, "0")}`,
    );
    expect(chapterRequirements.map(({ id }) => id)).toEqual(ids);
  },
);

test("ids are unique, and each has its profile's prefix", () => {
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

test("`since` is a minor version", () => {
  for (const { since } of requirements) expect(since ?? "0.1.0").toMatch(/^\d+\.\d+\.0$/);
});

test("titles are unique", () => {
  expect(new Set(requirements.map(({ title }) => title)).size).toBe(requirements.length);
});

/** One or more complete sentences. */
const sentence = /^[A-Z`].*\.$/s;

test("each has a reason, which does not repeat its title", () => {
  const without = requirements.filter(
    ({ title, why = "" }) => !sentence.test(why) || why === title,
  );
  expect(without.map(({ id }) => id)).toEqual([]);
});

test("reasons are unique", () => {
  expect(new Set(requirements.map(({ why }) => why)).size).toBe(requirements.length);
});

test("fixes are complete sentences", () => {
  const ill = requirements.filter(({ fix }) => fix !== undefined && !sentence.test(fix));
  expect(ill.map(({ id }) => id)).toEqual([]);
});

test("`reliesOn` names only requirements that exist", () => {
  const named = requirements.flatMap(({ reliesOn = [] }) => reliesOn);
  expect(requirements.map(({ id }) => id)).toEqual(expect.arrayContaining(named));
});
