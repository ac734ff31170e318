/** Finds the recorded releases. tests/released/README.md describes them. */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { runOrThrow } from "../workspace/run-or-throw.ts";

/** The content of a recording's `release.json`. */
export interface Release {
  /** The oldest recording has none, and is one of several builds of 0.1.0. */
  readonly version?: string;
  readonly commit: string;
  /** Git's id of the `packages` folder. Unlike the commit, it survives a rebase. */
  readonly packagesTree: string;
  /** The level of each requirement of the suite, by its id. */
  readonly requirements: Readonly<Record<string, string>>;
}

/** The folder of tests/released that has the data of one release. */
export interface Recording {
  readonly name: string;
  readonly directory: string;
}

/** The folder with the programs, exports and flags of the last release. */
export function releasedPrograms(repository: string): string {
  return join(repository, "tests/released/programs");
}

/** Returns every recording, including those that are older than the recorder. Oldest first. */
export function allRecordings(repository: string): readonly Recording[] {
  const parent = join(repository, "tests/released");
  return readdirSync(parent)
    .toSorted()
    .map((name) => ({ name, directory: join(parent, name) }))
    .filter(({ directory }) => existsSync(join(directory, "data")));
}

/** Returns those that the recorder has written, which all have the same layout. Oldest first. */
export function standardRecordings(repository: string): readonly Recording[] {
  return allRecordings(repository).filter(({ directory }) =>
    existsSync(join(directory, "release.json")),
  );
}

export function newestRelease(repository: string): Release | undefined {
  const newest = standardRecordings(repository).at(-1);
  return newest && releaseOf(newest);
}

export function recordingOfVersion(repository: string, version: string): Recording | undefined {
  return standardRecordings(repository).find((one) => releaseOf(one).version === version);
}

function releaseOf({ directory }: Recording): Release {
  return JSON.parse(readFileSync(join(directory, "release.json"), "utf8"));
}

export async function packagesTreeOf(repository: string): Promise<string> {
  return (await runOrThrow("git", ["rev-parse", "HEAD:packages"], repository)).trim();
}
