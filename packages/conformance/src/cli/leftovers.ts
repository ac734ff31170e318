/** The command's notes of scratch stores, and `--remove-kept`. */

import {
  type NotedSubject,
  notesOf,
  noteSubject,
  removalLine,
  removeNoted,
} from "../run/leftovers.ts";
import { makeTemporaryDirectory } from "../stores/leaks/temporary-directories.ts";
import type { ExitStatus } from "./subcommand.ts";
import type { Target } from "./targets.ts";
import type { Terminal } from "./terminal.ts";

/** Without a cache, the notes last for this run, which is enough to clean up after a worker. */
export async function noteTarget({ subject, label }: Target): Promise<NotedSubject> {
  const { directory = makeTemporaryDirectory() } = await noteSubject(subject, label);
  return { subject, directory };
}

/** Carries out `--remove-kept`. */
export async function removeKept(
  targets: readonly Target[],
  terminal: Terminal,
): Promise<ExitStatus> {
  const print = (line: string): void => terminal.line(line);
  let status: ExitStatus = 0;
  for (const { subject, label } of targets) {
    const removal = await removeNoted(subject, notesOf(label), "kept", print);
    print(removalLine(subject, removal, "kept store"));
    if (removal.problems.length > 0) status = 2;
  }
  return status;
}
