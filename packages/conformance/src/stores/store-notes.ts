/**
 * Notes each scratch store in a file of this process, so that another process can remove what this
 * one leaves. A note has the store's directory, from which its name follows, and no address.
 */

import { createHash, randomBytes } from "node:crypto";
import {
  appendFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
} from "node:fs";
import { hostname } from "node:os";
import { basename, isAbsolute, join } from "node:path";
import { errorLine } from "../subject/error-line.ts";
import { storeName } from "../subject/store-name.ts";
import { scratchAddressOf } from "../subject/store-place.ts";
import type { Subject } from "../subject/subject.ts";
import { removeTemporaryDirectory } from "./leaks/temporary-directories.ts";
import { settleWithin, timedOut } from "./timing/deadline.ts";

/** One line of a file. The last one about a directory counts. */
interface Note {
  readonly directory: string;
  readonly seed: number;
  /** The {@link addressMark} of the subject that created the store. */
  readonly mark?: string | undefined;
  /** `cleaned` means that `cleanup` has run, and only the directory is left. */
  readonly state: "open" | "kept" | "cleaned" | "removed";
}

/** What {@link removeLeftovers} did. */
export interface Removal {
  readonly removed: number;
  /** Set if `cleanup` was called for a store whose address the suite does not know. */
  readonly isUnsure?: boolean;
  readonly problems: readonly string[];
}

const cleanupTimeoutMs = 10_000;

let ownFile: string | undefined;

/** A pid has a meaning only on its host and in its container, and a cache may be shared. */
function machineId(): string {
  const link = "/proc/self/ns/pid";
  const identity = `${hostname()} ${existsSync(link) ? readlinkSync(link) : ""}`;
  return createHash("sha256").update(identity).digest("hex").slice(0, 12);
}

/**
 * Differs between the addresses of a subject, if the suite knows them. A module may read its
 * address from a variable. The hash is too short to identify a password.
 */
export function addressMark(subject: Subject): string | undefined {
  const address = scratchAddressOf(subject);
  return address && createHash("sha256").update(address).digest("hex").slice(0, 4);
}

/** Writes synchronously, so that no store exists before its note. */
export function noteStore(noteDirectory: string | undefined, note: Note): void {
  if (noteDirectory === undefined) return;
  ownFile ??= `${machineId()}-${process.pid}-${randomBytes(4).toString("hex")}.jsonl`;
  append(join(noteDirectory, ownFile), note);
}

function append(file: string, note: Note): void {
  try {
    // The line break comes first, to end a line that a crash has torn.
    appendFileSync(file, `\n${JSON.stringify(note)}`);
  } catch {
    // A cache that is full or was just cleared must not fail a backend.
  }
}

/** Removes the stores in this state that processes which have ended have noted. */
export async function removeLeftovers(
  subject: Subject,
  noteDirectory: string,
  state: "open" | "kept",
): Promise<Removal> {
  const mark = addressMark(subject);
  let removed = 0;
  let isUnsure = false;
  const problems: string[] = [];
  for (const name of existsSync(noteDirectory) ? readdirSync(noteDirectory) : []) {
    const file = join(noteDirectory, name);
    const isDead = hasEnded(name);
    let failure: string | undefined;
    for (const note of isDead ? remainingStores(file) : []) {
      if ((note.state === "cleaned" ? "open" : note.state) !== state) continue;
      // At another address, `cleanup` would succeed without finding the store.
      if (note.mark !== undefined && note.mark !== mark) {
        failure ??=
          "an earlier run used another address, and only a run with that one can clean up";
        continue;
      }
      try {
        // Every other store would take as long.
        if ((await settleWithin(removeStore(subject, note), cleanupTimeoutMs)) === timedOut)
          return {
            removed,
            isUnsure,
            problems: [...problems, withAdvice("cleanup() timed out", file, state)],
          };
        append(file, { ...note, state: "removed" });
        removed++;
        const hasCalledHook = note.state !== "cleaned" && subject.cleanup !== undefined;
        isUnsure ||= hasCalledHook && note.mark === undefined;
      } catch (error) {
        failure ??= `cleanup() failed: ${errorLine(error)}`;
      }
    }
    if (failure !== undefined) problems.push(withAdvice(failure, file, state));
    if ((isDead || name === ownFile) && remainingStores(file).length === 0)
      rmSync(file, { force: true });
  }
  return { removed, isUnsure, problems };
}

/** A note stays until `cleanup` succeeds, and for a store that is half gone it may never. */
function withAdvice(problem: string, file: string, state: Note["state"]): string {
  const names = remainingStores(file)
    .filter((note) => note.state === state)
    .map((note) => storeName(note));
  return `${problem}; if this persists, remove ${names.join(", ")} yourself and delete ${file}`;
}

async function removeStore(subject: Subject, { directory, seed, state }: Note): Promise<void> {
  if (state !== "cleaned") await subject.cleanup?.({ directory, seed, step: () => {} });
  await removeTemporaryDirectory(directory);
}

function hasEnded(fileName: string): boolean {
  const [machine, pid] = fileName.split("-");
  if (machine !== machineId()) return false;
  try {
    process.kill(Number(pid), 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}

function remainingStores(file: string): Note[] {
  // Another run may have just finished with the file.
  const text = existsSync(file) ? readFileSync(file, "utf8") : "";
  const notes = text.split("\n").flatMap((line) => parseNote(line) ?? []);
  const latest = new Map(notes.map((note) => [note.directory, note]));
  return [...latest.values()].filter(({ state }) => state !== "removed");
}

/** Returns undefined for a torn line, and for a path that the suite cannot have created. */
function parseNote(line: string): Note | undefined {
  try {
    const note = JSON.parse(line) as Note;
    const isScratch = /^conformance-\w{6}(?:-r.{0,2})?$/.test(basename(note.directory));
    return isScratch && isAbsolute(note.directory) ? note : undefined;
  } catch {
    return undefined;
  }
}
