/** The manual lists every MUST that the newest recorded release did not have. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { requirements } from "@engenho/conformance";
import { assert, expect, test } from "vitest";
import { newestRelease } from "../../tools/release/recordings.ts";

const repository = join(import.meta.dirname, "../..");

test("upgrading.md lists exactly the MUSTs that are new since the newest recording", () => {
  const release = newestRelease(repository);
  assert(release);
  const page = readFileSync(join(repository, "docs/upgrading.md"), "utf8");
  const rows = page.matchAll(/^\| ([A-Z]+-\d+) +\| (\d+\.\d+\.\d+) /gm);
  const { version } = release;
  assert(version);
  const listed = [...rows].filter(
    ([, , addedIn = ""]) => addedIn.localeCompare(version, "en", { numeric: true }) > 0,
  );
  const added = requirements.filter(
    ({ id, level }) => level === "MUST" && release.requirements[id] !== "MUST",
  );
  expect(new Set(listed.map(([, id]) => id))).toEqual(new Set(added.map(({ id }) => id)));
});
