/**
 * `npm run spec`: regenerates the requirement lists in docs/specification.md, and the bugs that
 * `explain` lists. With `--check` it changes nothing, and fails if they are out of date.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { knownBugsModule } from "./known-bugs.ts";
import { withLists } from "./spec-lists.ts";

update("docs/specification.md", withLists);
update("packages/conformance/src/cli/explain/known-bugs.ts", knownBugsModule);

function update(file: string, generate: (current: string) => string): void {
  const current = readFileSync(file, "utf8");
  const expected = generate(current);
  if (!process.argv.includes("--check")) {
    writeFileSync(file, expected);
  } else if (current !== expected) {
    console.error(`${file} is out of date; run \`npm run spec\``);
    process.exitCode = 1;
  }
}
