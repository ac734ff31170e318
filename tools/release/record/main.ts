/** Records the last commit as a release, in tests/released. */

import { mkdirSync, mkdtempDisposableSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readManifest } from "../../workspace/published-packages.ts";
import { runOrThrow } from "../../workspace/run-or-throw.ts";
import {
  allRecordings,
  newestRelease,
  packagesTreeOf,
  recordingOfVersion,
  type Release,
  releasedPrograms,
} from "../recordings.ts";
import { recordCommands, requirementLevels } from "./commands.ts";
import { recordData } from "./data.ts";
import { recordPrograms } from "./programs.ts";
import { recordTypes } from "./types.ts";

const repository = join(import.meta.dirname, "../../..");
const git = async (...args: readonly string[]): Promise<string> =>
  (await runOrThrow("git", args, repository)).trim();

const commit = await git("rev-parse", "HEAD");
const packagesTree = await packagesTreeOf(repository);
const { version } = readManifest(join(repository, "packages/sdk"));
const sameVersion = recordingOfVersion(repository, version);

if ((await git("status", "--porcelain", "--", "packages")) !== "") {
  console.error("packages/ has changes that are not committed: commit them, and record again");
  process.exitCode = 1;
} else if (newestRelease(repository)?.packagesTree === packagesTree) {
  console.log("These packages are already recorded.");
} else if (sameVersion !== undefined) {
  console.error(
    `tests/released/${sameVersion.name} has other packages of version ${version}: add a changeset, run changeset version, commit, and record again`,
  );
  process.exitCode = 1;
} else {
  const number = `${allRecordings(repository).length + 1}`.padStart(3, "0");
  const name = `${number}-${commit.slice(0, 8)}`;
  await record(name);
  console.log(`Recorded ${name} and its programs. Commit tests/released.`);
}

/** Adds the release's data, and replaces the programs of the release before it. */
async function record(name: string): Promise<void> {
  // Nothing in tests/released changes until all has worked. A rename needs the same filesystem.
  using draft = mkdtempDisposableSync(join(repository, "node_modules/.recording-"));
  const programs = join(draft.path, "programs");
  const recording = join(draft.path, name);
  for (const directory of [programs, recording]) mkdirSync(directory);

  recordTypes(repository, programs, name);
  await recordPrograms(repository, programs);
  writeJson(join(programs, "commands.json"), await recordCommands(repository));
  await recordData(recording);
  const requirements = await requirementLevels(repository);
  const release: Release = { version, commit, packagesTree, requirements };
  writeJson(join(recording, "release.json"), release);

  rmSync(releasedPrograms(repository), { recursive: true });
  renameSync(programs, releasedPrograms(repository));
  renameSync(recording, join(repository, "tests/released", name));
}

function writeJson(path: string, value: object): void {
  writeFileSync(path, `${JSON.stringify(value, null, 2)}\n`);
}
