/**
 * `npm run spec`: regenerates the requirement lists in docs/specification.md. With `--check` it
 * changes nothing, and fails if they are out of date.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { withLists } from "./spec-lists.ts";

const page = "docs/specification.md";
const current = readFileSync(page, "utf8");
const expected = withLists(current);
if (!process.argv.includes("--check")) {
  writeFileSync(page, expected);
} else if (current !== expected) {
  console.error(`${page} is out of date; run \`npm run spec\``);
  process.exitCode = 1;
}
