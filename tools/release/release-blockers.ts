/** Finds the reasons why a checkout cannot be published yet. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { runOrThrow } from "../workspace/run-or-throw.ts";
import { publishedPackages } from "../workspace/published-packages.ts";
import { pendingChangesets } from "./pending-changesets.ts";
import { newestRelease, packagesTreeOf } from "./recordings.ts";

/** Returns one line for each reason, with the fix. */
export async function releaseBlockers(repository: string): Promise<string[]> {
  const reasons: string[] = [];
  const pending = pendingChangesets(repository);
  if (pending.length > 0) {
    reasons.push(
      `${pending.length} changesets are not in a version yet: run node_modules/.bin/changeset version, ` +
        "read the changelogs, commit",
    );
  }
  const changes = await runOrThrow("git", ["status", "--porcelain"], repository);
  if (changes !== "") reasons.push("not everything is committed: what is published must be in git");
  if (newestRelease(repository)?.packagesTree !== (await packagesTreeOf(repository)))
    reasons.push("these packages are not recorded: run npm run record, and commit tests/released");
  for (const { directory, manifest } of publishedPackages(repository)) {
    if (/not\s+on\s+npm/.test(readFileSync(join(directory, "README.md"), "utf8"))) {
      reasons.push(`the README of ${manifest.name} says that it is not on npm: remove that`);
    }
    if (manifest.repository === undefined) {
      reasons.push(`${manifest.name} names no repository: the links of its README need it`);
    }
  }
  return reasons;
}
