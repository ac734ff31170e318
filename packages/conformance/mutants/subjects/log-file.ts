/** A store in one real file: a log that is compacted in every phase of a handle's life. */

import fs from "node:fs";
import { dirname, join } from "node:path";
import type { Subject } from "@engenho/conformance";
import {
  createBackend,
  type Driver,
  referenceKey,
  type ResourceRef,
  type Revision,
  type StoreBackend,
  wrapBackend,
} from "@engenho/sdk";
import type { Reached } from "../mutant.ts";
import { type LockBug, lockLog } from "./log-lock.ts";

type Occasion = "open" | "recovery" | "write" | "idle" | "close";

export type LogBug =
  | "none"
  | LockBug
  | `rewrites-in-place-on-${Occasion}`
  | "reads-before-lock"
  | "unlocks-before-save"
  | "starts-over-without-index"
  | "skips-save-without-marker"
  | "empties-after-failed-restore"
  | "removes-before-rename"
  | "appends-to-torn-line"
  | "ignores-short-append"
  | "keeps-failed-append"
  | "stays-full"
  | "ignores-short-copy"
  | "ignores-failed-restore"
  | "ignores-parse-error"
  | "ignores-read-error";

/** Without `stored`, the line deletes the resource. */
interface Line {
  readonly ref: ResourceRef;
  readonly stored?: { readonly revision: Revision; readonly base64: string };
}

const openAny: Subject["open"] = ({ directory }) =>
  openLog(directory, fs.readdirSync(directory)[0] as LogBug);

/** The subject with which a child process opens the store of a mutant on real files. */
const childSubject: Subject = { name: "log-file", open: openAny, reopen: openAny };

// oxlint-disable-next-line import/no-default-export -- The suite loads a default export.
export default childSubject;

/** The store lies in a directory named after its bug, from which a child process learns the bug. */
export function logFile(bug: LogBug): (reached: Reached) => Subject {
  return (reached) => {
    const open: Subject["open"] = ({ directory }) => {
      // The bug takes effect in a child process, which cannot report that.
      reached();
      return openLog(directory, bug);
    };
    return { name: "log-file", open, reopen: open, module: import.meta.url };
  };
}

export async function openLog(directory: string, bug: LogBug): Promise<StoreBackend> {
  fs.mkdirSync(join(directory, bug), { recursive: true });
  const path = join(directory, bug, "data.log");
  const early = bug === "reads-before-lock" ? readLines(path, bug) : undefined;
  const unlock = await lockLog(path, bug);
  try {
    if (bug === "starts-over-without-index" && !fs.existsSync(`${path}.index`)) {
      fs.rmSync(path, { force: true });
      fs.writeFileSync(`${path}.index`, "data.log");
    }
    return await openLocked(path, bug, early ?? readLines(path, bug), unlock);
  } catch (error) {
    await unlock();
    throw error;
  }
}

async function openLocked(
  path: string,
  bug: LogBug,
  lines: readonly Line[],
  unlock: () => Promise<void>,
): Promise<StoreBackend> {
  const openMark = join(dirname(path), "open");
  const live = new Map<string, Line>();
  let appended = 0;
  let appendError: unknown;
  let idleTimer: NodeJS.Timeout | undefined;

  const remember = (line: Line): void => {
    if (line.stored === undefined) live.delete(referenceKey(line.ref));
    else live.set(referenceKey(line.ref), line);
  };
  const compact = (occasion: Occasion): void => {
    if (bug === "appends-to-torn-line") return;
    const text = [...live.values()].map((line) => `${JSON.stringify(line)}\n`).join("");
    appended = 0;
    if (bug === `rewrites-in-place-on-${occasion}`) return fs.writeFileSync(path, text);
    if (bug === "ignores-short-copy") writeOnce(`${path}.new`, "w", text);
    else fs.writeFileSync(`${path}.new`, text);
    if (bug === "removes-before-rename") fs.rmSync(path, { force: true });
    fs.renameSync(`${path}.new`, path);
  };
  const appendWhole = (text: string): void => {
    if (bug === "stays-full" && appendError !== undefined) throw appendError;
    const size = fs.statSync(path, { throwIfNoEntry: false })?.size ?? 0;
    try {
      fs.appendFileSync(path, text);
    } catch (error) {
      appendError = error;
      if (bug !== "keeps-failed-append") fs.truncateSync(path, size);
      throw error;
    }
  };
  const append = async (line: Line): Promise<void> => {
    const text = `${JSON.stringify(line)}\n`;
    if (bug === "skips-save-without-marker" && !canMark(`${path}.saving`)) return;
    if (bug === "ignores-short-append") writeOnce(path, "a", text);
    else appendWhole(text);
    remember(line);
    if (++appended > live.size) compact("write");
    clearTimeout(idleTimer);
    // This would repair the log by chance.
    if (bug !== "keeps-failed-append") idleTimer = setTimeout(() => compact("idle"), 100);
  };

  for (const line of lines) remember(line);
  compact(fs.existsSync(openMark) ? "recovery" : "open");
  fs.writeFileSync(openMark, "");
  const driver: Driver = {
    load: async () => ({
      entries: [...live.values()].flatMap(({ ref, stored }) => {
        if (stored === undefined) return [];
        const envelope = new Uint8Array(Buffer.from(stored.base64, "base64"));
        return { ref, revision: stored.revision, envelope };
      }),
    }),
    put: ({ ref, revision, envelope }) =>
      append({ ref, stored: { revision, base64: Buffer.from(envelope).toString("base64") } }),
    remove: (ref) => append({ ref }),
    async close() {
      clearTimeout(idleTimer);
      try {
        if (bug === "unlocks-before-save") await unlock();
        compact("close");
        fs.rmSync(openMark, { force: true });
      } finally {
        await unlock();
      }
    },
  };
  const backend = await createBackend(driver, {
    name: "log-file",
    capabilities: { durability: "process", sharing: "exclusive" },
  });
  if (bug === "empties-after-failed-restore")
    return wrapBackend(backend, {
      restore: (snapshot, options) =>
        backend.restore(snapshot, options).catch((error: unknown) => {
          if (appendError !== undefined) live.clear();
          throw error;
        }),
    });
  if (bug !== "ignores-failed-restore") return backend;
  return wrapBackend(backend, {
    restore: (snapshot, options) =>
      backend.restore(snapshot, options).catch((error: unknown) => {
        if (appendError === undefined) throw error;
      }),
  });
}

/** Takes any error for a sign that another save is running. */
function canMark(path: string): boolean {
  try {
    fs.closeSync(fs.openSync(path, "w"));
    fs.rmSync(path);
    return true;
  } catch {
    return false;
  }
}

/** One system call, which may take only some of the bytes. */
function writeOnce(path: string, flags: string, text: string): void {
  const descriptor = fs.openSync(path, flags);
  try {
    fs.writeSync(descriptor, text);
  } finally {
    fs.closeSync(descriptor);
  }
}

function readLines(path: string, bug: LogBug): readonly Line[] {
  if (!fs.existsSync(path)) return [];
  try {
    // What follows the last newline is a torn write.
    const lines = fs.readFileSync(path, "utf8").split("\n").slice(0, -1);
    return lines.map((line) => JSON.parse(line) as Line);
  } catch (error) {
    const ignoredBy = error instanceof SyntaxError ? "ignores-parse-error" : "ignores-read-error";
    if (bug === ignoredBy) return [];
    throw error;
  }
}
