/** The conformance subject for the directory backend. */

import {
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { chmod, readFile, stat, truncate, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { defineSubject, samplesFrom, type StoreContext, type Subject } from "@engenho/conformance";
import { decodeEnvelope, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { copyDirectory } from "@engenho/sdk/files";
import { copyTree } from "@engenho/sdk/internal";
import { layoutToWrite } from "./src/choose-layout.ts";
import { inProcessRunner } from "./src/commit/job-runners.ts";
import type { Disk } from "./src/disk.ts";
import { gatherEvidence } from "./src/evidence/gather-evidence.ts";
import { type FileOperations, modifiedOf } from "./src/file-operations.ts";
import { createFsBackend, type FsBackendOptions } from "./src/index.ts";
import { openFsBackend } from "./src/open-fs-backend.ts";
import { plugin } from "./src/plugin.ts";
import { readRegularFile } from "./src/read-regular-file.ts";
import { directOperations } from "./test/direct-operations.ts";
import { RecordedDisk } from "./test/recorded-disk.ts";

/**
 * The recorded disk of each store opened here, by directory. It tracks which changes were fsynced.
 */
const disks = new Map<string, RecordedDisk>();

/** Directories of crash images and altered stores: too many to start worker threads for each. */
const copies = new Set<string>();

/** Directories whose stores get an injected fsync failure. */
const failing = new Set<string>();

/** Cached probe results: the thousands of stores in a run share one filesystem. */
let evidence: ReturnType<typeof gatherEvidence> | undefined;

/** The backend options that differ between subjects. */
type Options = Pick<FsBackendOptions, "journal">;

/** Kill tests import this module in a child process and use its default export. */
const subject: Subject = { ...fsSubject("filesystem", {}), module: import.meta.url };

export default subject;

/** The same backend with the journal enabled. */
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
      // Once a recording has missed a change, discard it, even if the files match it again later.
      if (disks.get(context.directory)?.isWhole() === false) {
        disks.delete(context.directory);
        copies.add(context.directory);
      }
      if (copies.has(context.directory))
        return await openObserved(context, options, directOperations);
      const disk = disks.get(context.directory);
      if (disk !== undefined) return await openObserved(context, options, disk.operations);
      // A child process in a kill test has no recording, so it opens the store through the public
      // API. Once is enough, because the tests of its files put many images into one directory.
      copies.add(context.directory);
      return await createFsBackend({ root: rootOf(context), ...options });
    },
    openExisting: (context) =>
      plugin
        .parse(rootOf(context), { base: ".", environment: {} })
        .open({ create: false, defaultNamespace: "default" }),
    async crash(context, survivor) {
      // Only this thread writes to a recorded disk, so a plain copy of it is consistent.
      const copy = disks.has(context.directory) ? copyTree : copyDirectory;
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
        const file = await fileOf(context, decodeEnvelope(envelope).ref);
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, envelope);
      },
      remove: async (ref) => rmSync(await fileOf(context, ref)),
    }),
    steps: true,
    damage: {
      truncate: async (context, ref) => {
        const path = await fileOf(context, ref);
        await truncate(path, Math.floor((await stat(path)).size / 2));
      },
      ...(keepsModes() && {
        block: async (context, ref) => await chmod(await fileOf(context, ref), 0o000),
      }),
      outdate: async (context) => {
        const path = join(rootOf(context), "_meta.json");
        const text = await readFile(path, "utf8");
        await writeFile(path, text.replace(/("format_version": )\d+/, "$1999"));
      },
    },
    samples: samplesFrom(new URL("../../examples/manifests", import.meta.url)),
  });
}

/** Whether the disk of the suite's stores has file modes. NTFS and exFAT have none. */
function keepsModes(): boolean {
  try {
    const directory = mkdtempSync(join(tmpdir(), "engenho-modes-"));
    const { mode } = lstatSync(directory);
    rmSync(directory, { recursive: true });
    return (mode & 0o777) === 0o700;
  } catch {
    // The suite reports a temporary directory that it cannot write.
    return false;
  }
}

function rootOf({ directory }: StoreContext): string {
  return join(directory, "store");
}

async function fileOf(context: StoreContext, ref: ResourceRef): Promise<string> {
  const root = rootOf(context);
  const { storePath } = await (evidence ??= gatherEvidence(root));
  return join(root, (await layoutToWrite(root, storePath)).pathOf(ref));
}

/**
 * Like `createFsBackend`, but without worker threads, so that operations can be recorded and made
 * to fail.
 */
function openObserved(
  context: StoreContext,
  options: Options,
  below: FileOperations,
): Promise<StoreBackend> {
  const { directory } = context;
  const stepping = withSteps(below, context);
  const injectFailure = (): void => {
    if (failing.has(directory)) throw Object.assign(new Error("injected"), { code: "EIO" });
  };
  const operations: FileOperations = {
    ...stepping,
    sync: async (file) => {
      injectFailure();
      await stepping.sync(file);
    },
    syncData: async (file) => {
      injectFailure();
      await stepping.syncData(file);
    },
  };
  const disk: Disk = {
    operations,
    makeRunner: (place) => inProcessRunner(place, operations, readAsUnprivileged),
    gatherEvidence: (root) => (evidence ??= gatherEvidence(root)),
  };
  return openFsBackend({ root: rootOf(context), ...options }, disk);
}

/** Operations that do not modify the directory. */
const readOnlyOperations: ReadonlySet<string> = new Set<keyof FileOperations>([
  "entryKind",
  "openDirectory",
  "openFile",
  "openToWrite",
  "close",
]);

/** Wraps the operations so that each modification is reported to the suite as a crash point. */
function withSteps(operations: FileOperations, { step }: StoreContext): FileOperations {
  const stepping = Object.entries(operations).map(([name, operation]) => {
    const act = operation as (...args: unknown[]) => unknown;
    const withStep = (...args: unknown[]): unknown => {
      step(name.startsWith("sync") ? "sync" : "change");
      return act(...args);
    };
    return [name, readOnlyOperations.has(name) ? act : withStep] as const;
  });
  return Object.fromEntries(stepping) as unknown as FileOperations;
}

/**
 * Honours file modes even when the tests run as root, which could otherwise read everything. It
 * uses blocking calls because thread pool round trips took a fifth of a run.
 */
const readAsUnprivileged: typeof readRegularFile = async (path, limit) => {
  const stats = lstatSync(path, { bigint: true });
  if ((stats.mode & 0o400n) === 0n) throw Object.assign(new Error("injected"), { code: "EACCES" });
  if (!stats.isFile() || stats.size > limit) return await readRegularFile(path, limit);
  return { bytes: readFileSync(path), modified: modifiedOf(stats) };
};
