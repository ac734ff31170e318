/** Removes the scratch stores that killed runs, dead workers and `--keep` have left. */

import { accessSync, constants } from "node:fs";
import { plural } from "../checks/scenarios/plural.ts";
import { makeReportDirectory } from "../report/write-reports.ts";
import { makeTemporaryDirectory } from "../stores/leaks/temporary-directories.ts";
import { type Removal, removeLeftovers } from "../stores/store-notes.ts";
import { errorLine } from "../subject/error-line.ts";
import { refuseSameNames } from "../subject/refuse-same-names.ts";
import type { Subject } from "../subject/subject.ts";
import { cachePathOf } from "./last-failures.ts";
import type { ExitStatus } from "./subcommand.ts";
import type { Target } from "./targets.ts";
import type { Terminal } from "./terminal.ts";

/** Gives a run a directory of notes for each subject, and cleans up before and after it. */
export async function withStoreNotes<T>(
  targets: readonly Target[],
  terminal: Terminal,
  run: (noteDirectories: ReadonlyMap<string, string>) => Promise<T>,
): Promise<T> {
  // One subject's `cleanup` would otherwise get the notes of another.
  refuseSameNames(targets.map(({ subject }) => subject));
  const directories = new Map<string, string>();
  for (const each of targets) directories.set(each.subject.name, await writableNotes(each));
  const cleanUp = async (): Promise<void> => {
    for (const { subject } of targets) {
      const directory = directories.get(subject.name) as string;
      const { removed } = await remove(subject, directory, "open", terminal);
      if (removed > 0)
        terminal.line(`${subject.name}: removed ${plural(removed, "leftover test store")}`);
    }
  };
  await cleanUp();
  try {
    return await run(directories);
  } finally {
    await cleanUp();
  }
}

/** Carries out `--remove-kept`. */
export async function removeKept(
  targets: readonly Target[],
  terminal: Terminal,
): Promise<ExitStatus> {
  let status: ExitStatus = 0;
  for (const target of targets) {
    const { subject } = target;
    const { removed, problems } = await remove(subject, notesOf(target), "kept", terminal);
    terminal.line(`${subject.name}: removed ${plural(removed, "kept store")}`);
    if (problems.length > 0) status = 2;
  }
  return status;
}

async function remove(
  subject: Subject,
  directory: string,
  state: "open" | "kept",
  terminal: Terminal,
): Promise<Removal> {
  const removal = await removeLeftovers(subject, directory, state).catch((error: unknown) => ({
    removed: 0,
    problems: [errorLine(error)],
  }));
  for (const problem of removal.problems)
    terminal.line(`A test store may be left behind: ${problem}`);
  return removal;
}

function notesOf({ label }: Target): string {
  return `${cachePathOf(label)}-stores`;
}

/** Without a cache, the notes last for this run, which is enough to clean up after a worker. */
async function writableNotes(target: Target): Promise<string> {
  try {
    await makeReportDirectory(notesOf(target));
    accessSync(notesOf(target), constants.W_OK);
    return notesOf(target);
  } catch {
    return makeTemporaryDirectory();
  }
}
