/** Removes the scratch stores that interrupted runs and dead workers have left. */

import { accessSync, constants } from "node:fs";
import { fileURLToPath } from "node:url";
import { plural } from "../checks/scenarios/plural.ts";
import { makeDirectory } from "../stores/make-directory.ts";
import { type Removal, removeLeftovers } from "../stores/store-notes.ts";
import { errorLine } from "../subject/error-line.ts";
import { addressLabel, type AddressSubject } from "../subject/package-of.ts";
import { refuseSameNames } from "../subject/refuse-same-names.ts";
import { safeName, safeText } from "../subject/safe-text.ts";
import { moduleOf } from "../subject/subject-source.ts";
import type { Subject } from "../subject/subject.ts";
import { cachePathOf, type Label } from "./cache-path.ts";

/** A subject, and the directory in which its stores are noted. */
export interface NotedSubject {
  readonly subject: Subject;
  /** Undefined if the cache cannot be written. */
  readonly directory: string | undefined;
}

type Print = (line: string) => void;

export function notesOf(label: Label): string {
  return `${cachePathOf(label)}-stores`;
}

/** @param label By default the command's, so that either removes what the other has left. */
export async function noteSubject(
  subject: Subject,
  label: Label = labelOf(subject),
): Promise<NotedSubject> {
  try {
    const directory = notesOf(label);
    await makeDirectory(directory);
    accessSync(directory, constants.W_OK);
    return { subject, directory };
  } catch {
    return { subject, directory: undefined };
  }
}

function labelOf(subject: AddressSubject): Label {
  const address = subject[addressLabel];
  if (address !== undefined) return { address };
  const module = moduleOf(subject);
  if (module?.startsWith("file:") === true) return { module: fileURLToPath(module) };
  // Nothing else identifies it, and no address begins like this.
  return { address: `subject ${subject.name}` };
}

/** The value of the setting `noteDirectories`. */
export function noteDirectoriesOf(all: readonly NotedSubject[]): ReadonlyMap<string, string> {
  const directories = new Map<string, string>();
  for (const { subject, directory } of all)
    if (directory !== undefined) directories.set(subject.name, directory);
  return directories;
}

/** Gives a run a directory of notes for each subject, and cleans up before and after it. */
export async function withStoreNotes<T>(
  all: readonly NotedSubject[],
  print: Print,
  run: (noteDirectories: ReadonlyMap<string, string>) => Promise<T>,
): Promise<T> {
  // One subject's `cleanup` would otherwise get the notes of another.
  refuseSameNames(all.map(({ subject }) => subject));
  for (const each of all) await cleanUp(each, print);
  try {
    return await run(noteDirectoriesOf(all));
  } finally {
    for (const each of all) await cleanUp(each, print);
  }
}

/** Removes the stores that processes which have ended have left, except kept ones. */
export async function cleanUp({ subject, directory }: NotedSubject, print: Print): Promise<void> {
  if (directory === undefined) return;
  const removal = await removeNoted(subject, directory, "open", print);
  if (removal.removed > 0) print(removalLine(subject, removal, "leftover test store"));
}

export function removalLine(
  { name }: Subject,
  { removed, isUnsure }: Removal,
  noun: string,
): string {
  const doubt =
    isUnsure === true ? ", unless the subject's address has changed since that run" : "";
  return `${safeName(name)}: removed ${plural(removed, noun)}${doubt}`;
}

export async function removeNoted(
  subject: Subject,
  directory: string,
  state: "open" | "kept",
  print: Print,
): Promise<Removal> {
  const removal = await removeLeftovers(subject, directory, state).catch((error: unknown) => ({
    removed: 0,
    problems: [errorLine(error)],
  }));
  for (const problem of removal.problems)
    print(`A test store may be left behind: ${safeText(problem)}`);
  return removal;
}

/** For front ends without a terminal. Vitest's reporters may hide what goes to `console`. */
export function printToStderr(line: string): void {
  process.stderr.write(`${line}\n`);
}
