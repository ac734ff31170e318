/** Checks the repository's rules that no linter covers, and prints one line for each violation. */

import { readFileSync } from "node:fs";
import { homedir } from "node:os";
import { commentWidthProblems } from "./comment-width-problems.ts";
import { directionProblems } from "./direction/direction-problems.ts";
import { manifestProblems } from "./direction/manifest-problems.ts";
import { lockfileProblems } from "./lockfile-problems.ts";
import { machinePathProblems } from "./machine-path-problems.ts";
import { packageManifestProblems } from "./package-manifest-problems.ts";
import { rootManifestProblems } from "./root-manifest-problems.ts";
import { slowFileProblems } from "./slow-file-problems.ts";
import { sourceFiles } from "./source-files.ts";

const root = process.cwd();
const machine = { checkout: root, home: homedir() };
const paths = sourceFiles(root);
const problems: string[] = [];

for (const path of paths) {
  const text = readFileSync(path, "utf8");
  problems.push(...machinePathProblems(path, text, machine));
  problems.push(...commentWidthProblems(path, text));
  if (path.endsWith(".ts")) problems.push(...directionProblems(path, text));
  if (/^packages\/[^/]+\/package\.json$/.test(path)) {
    problems.push(...manifestProblems(path, JSON.parse(text)));
  }
}
problems.push(...packageManifestProblems(root));
problems.push(...rootManifestProblems(root));
problems.push(...slowFileProblems(paths));
problems.push(...lockfileProblems(readFileSync("pnpm-lock.yaml", "utf8")));

for (const problem of problems) console.error(problem);
process.exitCode = problems.length === 0 ? 0 : 1;
