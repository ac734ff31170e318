/**
 * A store in files, in two releases. Layout 1 is the file `first`. Layout 2 is the file `second`,
 * and a file `version`, which makes the first release refuse the store.
 */

import fs from "node:fs";
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Subject } from "@engenho/conformance";
import {
  BackendError,
  createBackend,
  referenceKey,
  type ResourceRef,
  type Revision,
  type StoreBackend,
  type StoredEntry,
} from "@engenho/sdk";
import type { Reached } from "../mutant.ts";
import { lockLog } from "./log-lock.ts";

export type UpgradeBug =
  | "none"
  | "forgets-migration"
  | "migrates-one-page"
  | "lowers-names"
  | "cuts-large-bodies"
  | "takes-envelopes-for-text"
  | "migrates-again"
  | "refuses-after-removing"
  | "recounts-revisions"
  | "records-version-first"
  | "removes-old-file-first"
  | "hides-version"
  | "migrates-one-large-page"
  | "resumes-old-copy"
  | "ignores-failed-copy"
  | "changes-lock"
  | "migrates-before-lock"
  | "reads-before-lock";

interface Row {
  readonly ref: ResourceRef;
  readonly revision: Revision;
  readonly base64: string;
}

interface Tables {
  counter: number;
  rows: readonly Row[];
}

const openAny: Subject["open"] = ({ directory }) =>
  openSecond(directory, fs.readdirSync(directory)[0] as UpgradeBug);

/** The subject with which a child process opens a mutant's store. */
const childSubject: Subject = { name: "two-layouts", open: openAny, reopen: openAny };

// oxlint-disable-next-line import/no-default-export -- The suite loads a default export.
export default childSubject;

/** The store lies in a directory named after its bug, from which a child process learns the bug. */
export function twoLayouts(bug: UpgradeBug): (reached: Reached) => Subject {
  return (reached) => {
    const open: Subject["open"] = ({ directory }) => openSecond(directory, bug);
    const openPrevious: Subject["open"] = ({ directory }) => {
      // The bug may take effect in a child process, which cannot report that.
      reached();
      return openFirst(directory, bug);
    };
    return { name: "two-layouts", open, reopen: open, openPrevious, module: import.meta.url };
  };
}

class Files {
  readonly root: string;

  constructor(directory: string, bug: UpgradeBug) {
    this.root = join(directory, bug);
    fs.mkdirSync(this.root, { recursive: true, mode: 0o700 });
  }

  has(name: string): boolean {
    return fs.existsSync(join(this.root, name));
  }

  read(name: string): Tables | undefined {
    const path = join(this.root, name);
    return this.has(name) ? (JSON.parse(fs.readFileSync(path, "utf8")) as Tables) : undefined;
  }

  write(name: string, value: unknown): void {
    fs.writeFileSync(join(this.root, "new.tmp"), JSON.stringify(value));
    fs.renameSync(join(this.root, "new.tmp"), join(this.root, name));
  }

  remove(name: string): void {
    fs.rmSync(join(this.root, name), { force: true });
  }
}

async function openFirst(directory: string, bug: UpgradeBug): Promise<StoreBackend> {
  const files = new Files(directory, bug);
  return await openTables(files, files.root, "first", () => {
    if (files.has("version")) throw new BackendError("unsupported", "the store has a newer layout");
  });
}

async function openSecond(directory: string, bug: UpgradeBug): Promise<StoreBackend> {
  const files = new Files(directory, bug);
  const versionFile = bug === "hides-version" ? "layout" : "version";
  const readOld = (): Tables | undefined =>
    !files.has(versionFile) || bug === "migrates-again" ? files.read("first") : undefined;
  const early = bug === "reads-before-lock" ? readOld() : undefined;
  const upgrade = (): void => {
    const old = early ?? readOld();
    if (old !== undefined) migrate(files, bug, old, versionFile);
    if (!files.has(versionFile)) files.write(versionFile, 2);
  };
  if (bug === "migrates-before-lock") upgrade();
  const lock = bug === "changes-lock" ? join(files.root, "second") : files.root;
  return await openTables(files, lock, "second", upgrade);
}

const pageSizes: Partial<Record<UpgradeBug, number>> = {
  "migrates-one-page": 250,
  "migrates-one-large-page": 10_000,
};

function migrate(files: Files, bug: UpgradeBug, old: Tables, versionFile: string): void {
  if (bug === "forgets-migration") return;
  if (bug === "records-version-first") files.write(versionFile, 2);
  if (bug === "removes-old-file-first" || bug === "refuses-after-removing") files.remove("first");
  if (bug === "refuses-after-removing") throw new BackendError("unsupported", "run the migration");
  const rows = old.rows.slice(0, pageSizes[bug]);
  const highest = Math.max(0, ...rows.map(({ revision }) => Number(revision)));
  const tables = {
    counter: bug === "recounts-revisions" ? highest : old.counter,
    rows: rows.map((row) => migrateRow(row, bug)),
  };
  try {
    if (bug !== "resumes-old-copy" || !files.has("second")) files.write("second", tables);
  } catch (error) {
    if (bug !== "ignores-failed-copy") throw error;
  }
  files.write(versionFile, 2);
  if (bug !== "migrates-again" && bug !== "hides-version") files.remove("first");
}

function migrateRow(row: Row, bug: UpgradeBug): Row {
  if (bug === "lowers-names")
    return { ...row, ref: { ...row.ref, name: row.ref.name.toLowerCase() } };
  if (bug === "cuts-large-bodies") return { ...row, base64: row.base64.slice(0, 65_536) };
  if (bug !== "takes-envelopes-for-text") return row;
  const text = Buffer.from(row.base64, "base64").toString("latin1").replaceAll("\r", "\n");
  return { ...row, base64: Buffer.from(text, "latin1").toString("base64") };
}

/** @param prepare Runs under the lock, before the file is read. */
async function openTables(
  files: Files,
  lock: string,
  file: string,
  prepare: () => void,
): Promise<StoreBackend> {
  const unlock = await lockLog(lock, "none");
  try {
    prepare();
    const tables = files.read(file) ?? { counter: 0, rows: [] };
    return await backendOf(tables, () => files.write(file, tables), unlock);
  } catch (error) {
    await unlock();
    throw error;
  }
}

async function backendOf(
  tables: Tables,
  save: () => void,
  unlock: () => Promise<void>,
): Promise<StoreBackend> {
  const rows = new Map(tables.rows.map((row) => [referenceKey(row.ref), row]));
  let saving: Promise<void> | undefined;
  // Concurrent writes share one save.
  const commit = (): Promise<void> =>
    (saving ??= nextTurn().then(() => {
      saving = undefined;
      tables.rows = [...rows.values()];
      save();
    }));
  return await createBackend(
    {
      load: async () => ({
        entries: tables.rows.map(({ ref, revision, base64 }) => {
          return { ref, revision, envelope: new Uint8Array(Buffer.from(base64, "base64")) };
        }),
      }),
      mintRevision: () => String(++tables.counter) as Revision,
      async put(entry) {
        rows.set(referenceKey(entry.ref), rowOf(entry));
        await commit();
      },
      async replaceAll(entries) {
        rows.clear();
        for (const entry of entries) rows.set(referenceKey(entry.ref), rowOf(entry));
        await commit();
      },
      async remove(ref) {
        rows.delete(referenceKey(ref));
        await commit();
      },
      close: unlock,
    },
    {
      name: "two-layouts",
      capabilities: { durability: "process", sharing: "exclusive", maxBodyBytes: 100_000 },
    },
  );
}

function rowOf({ ref, revision, envelope }: StoredEntry): Row {
  return { ref, revision, base64: Buffer.from(envelope).toString("base64") };
}
