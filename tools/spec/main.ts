/**
 * `npm run spec`: brings the lists of docs/specification.md up to date, and what `conformance explain` says that requirements find.
 * With `--check` it changes nothing, and fails if they are not.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { bugsFound, knownBugsModule } from "./known-bugs.ts";
import { withLists } from "./spec-lists.ts";

const written = readFileSync("docs/specification.md", "utf8");
const right = withLists(written);
if (process.argv.includes("--check")) {
  // Only here: a module that is damaged must not keep the command from mending it.
  const { knownBugs } = await import("../../packages/conformance/src/cli/explain/known-bugs.ts");
  if (written !== right || !isDeepStrictEqual(knownBugs, bugsFound())) {
    console.error(
      "docs/specification.md or conformance explain is out of date: `npm run spec` mends both.",
    );
    process.exitCode = 1;
  }
} else {
  writeFileSync("docs/specification.md", right);
  writeFileSync("packages/conformance/src/cli/explain/known-bugs.ts", knownBugsModule());
}
