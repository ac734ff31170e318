/** The filesystem backend under judgement. */

import { existsSync, lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { chmod, readFile, stat, truncate, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { defineSubject, samplesFrom, type StoreContext, type Subject } from "@engenho/conformance";
import { decodeEnvelope, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { inProcessRunner } from "./src/commit/job-runners.ts";
import { copyAtOneInstant, copyTree } from "./src/copy-tree.ts";
import type { Disk } from "./src/disk.ts";
import { gatherEvidence } from "./src/evidence/gather-evidence.ts";
import { type FileOperations, modifiedOf } from "./src/file-operations.ts";
import { createFsBackend, type FsBackendOptions } from "./src/index.ts";
import { storePath } from "./src/layout.ts";
import { openFsBackend } from "./src/open-fs-backend.ts";
import { readRegularFile } from "./src/read-regular-file.ts";
import { directOperations } from "./test/direct-operations.ts";
import { RecordedDisk } from "./test/recorded-disk.ts";

/** What lies below the stores that were made here: real directories, and which of them was synced. */
const disks = new Map<string, RecordedDisk>();

/** What sudden ends have left: too many stores to start threads for each. */
const copies = new Set<string>();

/** The directories whose stores are to meet a failed fsync. */
const failing = new Set<string>();

/** The thousands of stores of a run are on one filesystem, which is probed once. */
let evidence: ReturnType<typeof gatherEvidence> | undefined;

/** What a subject opens its stores with. */
type Options = Pick<FsBackendOptions, "journal">;

/** Processes that are killed load this module, whose default export this is. */
const subject: Subject = { ...fsSubject("filesystem", {}), module: import.meta.url };

export default subject;

/** The same store, acknowledging by a journal. */
export const journalSubject: Subject = fsSubject("filesystem, journal", { journal: true });

function fsSubject(name: string, options: Options): Subject {
  return defineSubject({
    name,
    async open(context) {
      const disk = new RecordedDisk(context.directory);
      disks.set(context.directory, disk);
      return await openObserved(context, options, disk.operations);
    },
    async reopen(context) {
      failing.delete(context.directory);
      if (copies.has(context.directory))
        return await openObserved(context, options, directOperations);
      // A record that has missed a change stays wrong, also once the files agree with it again.
      if (disks.get(context.directory)?.isWhole() === false) disks.delete(context.directory);
      const disk = disks.get(context.directory);
      // In a process that is killed nobody looks on: there the store is opened as users open it.
      return disk !== undefined
        ? await openObserved(context, options, disk.operations)
        : await createFsBackend({ root: rootOf(context), ...options });
    },
    async crash(context, survivor) {
      // A recorded disk is written by this thread alone.
      const copy = disks.has(context.directory) ? copyTree : copyAtOneInstant;
      if (existsSync(rootOf(context))) copy(rootOf(context), rootOf(survivor));
      copies.add(survivor.directory);
      return await openObserved(survivor, options, directOperations);
    },
    async cutPower({ directory, seed }, survivor) {
      disks.get(directory)?.losePower(survivor.directory, seed);
      copies.add(survivor.directory);
      return await openObserved(survivor, options, directOperations);
    },
    fail: async ({ directory }) => void failing.add(directory),
    outside: async (context) => ({
      put: async (envelope) => {
        const file = fileOf(context, decodeEnvelope(envelope).ref);
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, envelope);
      },
      remove: async (ref) => rmSync(fileOf(context, ref)),
    }),
    steps: true,
    damage: {
      truncate: async (context, ref) => {
        const path = fileOf(context, ref);
        await truncate(path, Math.floor((await stat(path)).size / 2));
      },
      block: (context, ref) => chmod(fileOf(context, ref), 0o000),
      outdate: async (context) => {
        const path = join(rootOf(context), "_meta.json");
        const text = await readFile(path, "utf8");
        await writeFile(path, text.replace(/("format_version": )\d+/, "$1999"));
      },
    },
    samples: samplesFrom(new URL("../../examples/manifests", import.meta.url)),
  });
}

function rootOf({ directory }: StoreContext): string {
  return join(directory, "store");
}

function fileOf(context: StoreContext, ref: ResourceRef): string {
  return join(rootOf(context), storePath(ref));
}

/** As createFsBackend does, but on this thread, where what is done can be seen and made to fail. */
function openObserved(
  context: StoreContext,
  options: Options,
  below: FileOperations,
): Promise<StoreBackend> {
  const { directory } = context;
  const stepping = withSteps(below, context);
  const failIfAsked = (): void => {
    if (failing.has(directory)) throw Object.assign(new Error("injected"), { code: "EIO" });
  };
  const operations: FileOperations = {
    ...stepping,
    sync: async (file) => {
      failIfAsked();
      await stepping.sync(file);
    },
    syncData: async (file) => {
      failIfAsked();
      await stepping.syncData(file);
    },
  };
  const disk: Disk = {
    operations,
    makeRunner: (place) => inProcessRunner(place, operations, readAsAnybody),
    gatherEvidence: (root) => (evidence ??= gatherEvidence(root)),
  };
  return openFsBackend({ root: rootOf(context), ...options }, disk);
}

/** What leaves a directory as it is. */
const harmless: ReadonlySet<string> = new Set<keyof FileOperations>([
  "look",
  "openDirectory",
  "openFile",
  "openToWrite",
  "close",
]);

/** Operations of which each change is a step. */
function withSteps(operations: FileOperations, { step }: StoreContext): FileOperations {
  const stepping = Object.entries(operations).map(([name, operation]) => {
    const act = operation as (...args: unknown[]) => unknown;
    const withStep = (...args: unknown[]): unknown => {
      step(name.startsWith("sync") ? "sync" : "change");
      return act(...args);
    };
    return [name, harmless.has(name) ? act : withStep] as const;
  });
  return Object.fromEntries(stepping) as unknown as FileOperations;
}

/** Root may read everything; other users get EACCES. By calls that block: five turns of the thread pool a file were a fifth of a run. */
const readAsAnybody: typeof readRegularFile = async (path, limit) => {
  const stats = lstatSync(path, { bigint: true });
  if ((stats.mode & 0o400n) === 0n) throw Object.assign(new Error("injected"), { code: "EACCES" });
  if (!stats.isFile() || stats.size > limit) return await readRegularFile(path, limit);
  return { bytes: readFileSync(path), modified: modifiedOf(stats) };
};
