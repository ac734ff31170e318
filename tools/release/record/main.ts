/** Records the last commit as a release, in a new folder of tests/released. */

import { cpSync, globSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { readManifest } from "../../workspace/published-packages.ts";
import { runOrThrow } from "../../workspace/run-or-throw.ts";
import {
  allRecordings,
  newestRelease,
  packagesTreeOf,
  recordingOfVersion,
  type Release,
} from "../recordings.ts";
import { recordCommands, requirementLevels } from "./commands.ts";
import { recordData } from "./data.ts";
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
  console.log(`Recorded tests/released/${name}. Commit it.`);
}

async function record(name: string): Promise<void> {
  const directory = join(repository, "tests/released", name);
  mkdirSync(directory);
  try {
    recordTypes(repository, directory, name);
    recordTemplates(join(directory, "programs"));
    await recordData(directory);
    const requirements = await requirementLevels(repository);
    const release: Release = { version, commit, packagesTree, requirements };
    writeJson(join(directory, "release.json"), release);
    // This comes last, because it marks the folder as a recording.
    writeJson(join(directory, "commands.json"), await recordCommands(repository));
  } catch (error) {
    rmSync(directory, { recursive: true });
    throw error;
  }
}

/** The plugins that `conformance init` writes stand for the programs of the release's users. */
function recordTemplates(programs: string): void {
  const templates = join(repository, "packages/conformance/templates");
  for (const source of globSync("*/src", { cwd: templates }))
    cpSync(join(templates, source), join(programs, dirname(source)), { recursive: true });
  // The object-store template needs a server. Its predecessor writes the same log to files.
  const inFiles = join(repository, "tests/released/009-1cbf1451/programs/object-store");
  cpSync(inFiles, join(programs, "object-files"), { recursive: true });
}

function writeJson(path: string, value: object): void {
  writeFileSync(path, `${JSON.stringify(value, null, 2)}\n`);
}
