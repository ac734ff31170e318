/**
 * Patches `node:fs/promises` to report each write step of a store, and to simulate what a power
 * loss could leave.
 */

import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import type { StoreContext } from "@engenho/conformance";

/** The step listeners, by store directory. */
const steps = new Map<string, StoreContext["step"]>();
/** Paths whose directory has not been synced since they changed, each with its previous content. */
let unsynced: { readonly path: string; readonly before: Buffer | undefined }[] = [];
/** Files that were not synced since they were written. */
const dirty = new Set<string>();
let losses = 0;

/** Calls `step` before each change and sync below this directory. */
export function follow(directory: string, step: StoreContext["step"]): void {
  steps.set(directory, step);
}

/** Throws if the SDK had already captured Node's own functions, whose syncs this module misses. */
export async function checkPatched(): Promise<void> {
  const { replaceFile } = await import("@engenho/sdk/files");
  const directory = fs.mkdtempSync(join(tmpdir(), "engenho-patched-"));
  let syncs = 0;
  follow(directory, (kind) => void (kind === "sync" && syncs++));
  try {
    await replaceFile(join(directory, "probe"), new Uint8Array(1));
  } finally {
    steps.delete(directory);
    fs.rmSync(directory, { recursive: true });
  }
  if (syncs > 0) return;
  throw new Error(
    `this subject must patch node:fs before the SDK loads: run node with --import ${import.meta.filename}`,
  );
}

/**
 * Removes unsynced changes from a copy of a store. Every second call keeps the directory entries,
 * whose files may be torn.
 */
export function losePower(directory: string, copy: string): void {
  const inCopy = (path: string): string => join(copy, relative(directory, path));
  for (const path of dirty) if (path.startsWith(directory)) fs.writeFileSync(inCopy(path), "");
  if (losses++ % 2 === 1) return;
  for (const { path, before } of unsynced.toReversed()) {
    if (!path.startsWith(directory)) continue;
    if (before === undefined) fs.rmSync(inCopy(path), { recursive: true, force: true });
    else fs.writeFileSync(inCopy(path), before);
  }
}

function stepOf(path: fs.PathLike): StoreContext["step"] | undefined {
  if (typeof path !== "string") return undefined;
  return steps.get(path) ?? steps.get(dirname(path)) ?? steps.get(dirname(dirname(path)));
}

/** Synchronous, so that no copy can be taken halfway through. */
function change(path: string, act: () => void): void {
  stepOf(path)?.();
  const before = fs.existsSync(path) ? fs.readFileSync(path) : undefined;
  act();
  unsynced.push({ path, before });
}

const { mkdir, open, rename, rm, unlink } = fs.promises;
Object.assign(fs.promises, {
  async mkdir(path: string, options?: fs.MakeDirectoryOptions) {
    if (stepOf(path) === undefined) return await mkdir(path, options);
    for (const each of [dirname(path), path])
      if (!fs.existsSync(each)) change(each, () => fs.mkdirSync(each, options));
    return undefined;
  },
  async rename(from: string, to: string) {
    if (stepOf(to) === undefined) return await rename(from, to);
    change(to, () => fs.renameSync(from, to));
    if (dirty.delete(from)) dirty.add(to);
  },
  async unlink(path: string) {
    if (stepOf(path) === undefined) return await unlink(path);
    change(path, () => fs.unlinkSync(path));
  },
  async rm(path: string, options?: fs.RmOptions) {
    if (stepOf(path) === undefined) return await rm(path, options);
    change(path, () => fs.rmSync(path, options));
  },
  async open(path: string, flags?: number, mode?: number) {
    const file = await open(path, flags, mode);
    const step = stepOf(path);
    file.sync = async () => {
      step?.("sync");
      fs.fsyncSync(file.fd);
      dirty.delete(path);
      unsynced = unsynced.filter((each) => dirname(each.path) !== path);
    };
    if (step !== undefined)
      file.writeFile = async (bytes) => {
        step();
        fs.writeFileSync(file.fd, bytes as Uint8Array);
        dirty.add(path);
      };
    return file;
  },
});
syncBuiltinESMExports();
