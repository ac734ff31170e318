/** Nothing that the store creates is accessible to other users, even in a world-readable root. */

import { chmodSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { syncFileOperations } from "../src/commit/sync-file-operations.ts";
import { type FileOperations, fileOperations } from "../src/file-operations.ts";
import { openFsReadOnly } from "../src/index.ts";
import { openFsBackend } from "../src/open-fs-backend.ts";
import { diskOver, makeDirectory, open, openWithThreads, podManifest, podRef } from "./support.ts";

function useUmask(umask: number): void {
  const previous = process.umask(umask);
  onTestFinished(() => void process.umask(previous));
}

function worldReadableDirectory(): string {
  const directory = makeDirectory();
  chmodSync(directory, 0o755);
  return directory;
}

/** The permission bits of everything below a directory, in octal, by relative path. */
function modesBelow(root: string): Record<string, string> {
  const paths = readdirSync(root, { recursive: true, encoding: "utf8" });
  return Object.fromEntries(paths.map((path) => [path, modeOf(join(root, path))]));
}

function modeOf(path: string): string {
  return (statSync(path).mode & 0o777).toString(8);
}

test.each([
  { umask: 0o002, file: "660", directory: "770" },
  { umask: 0o022, file: "640", directory: "750" },
  { umask: 0o077, file: "600", directory: "700" },
])("files get mode $file and directories $directory", async ({ umask, file, directory }) => {
  useUmask(umask);
  const root = worldReadableDirectory();
  const backend = await openWithThreads(root);
  await backend.apply("yaml", podManifest("a"));
  await backend.close();
  expect(modesBelow(root)).toEqual({
    ".gitattributes": file,
    _lock: file,
    "_meta.json": file,
    Pod: directory,
    "Pod/default": directory,
    "Pod/default/a.envelope": file,
  });
  expect(modeOf(root)).toBe("755");
});

test.each([
  ["asynchronous", fileOperations],
  ["blocking", syncFileOperations],
])("journal, temporary and restore files are private with %s calls", async (_, inner) => {
  useUmask(0);
  const root = worldReadableDirectory();
  const created: Record<string, string> = {};
  const record = (path: string): void => {
    created[path.slice(root.length + 1)] = modeOf(path);
  };
  const operations: FileOperations = {
    ...inner,
    async create(path) {
      const file = await inner.create(path);
      record(path);
      return file;
    },
    async makeDirectory(path, mode) {
      await inner.makeDirectory(path, mode);
      record(path);
    },
  };
  const backend = await openFsBackend({ root, journal: true }, diskOver(operations));
  onTestFinished(() => backend.close());
  await backend.apply("yaml", podManifest("a"));
  await backend.restore(await backend.snapshot());
  expect(created).toMatchObject({
    "_meta.json.tmp": "660",
    _journal: "770",
    "_journal/1": "660",
    _tmp: "770",
    "_tmp/0": "660",
    _restore: "770",
    "_restore/0": "660",
    "_restore/intent.json.tmp": "660",
  });
  expect(new Set(Object.values(created))).toEqual(new Set(["660", "770"]));
});

test("a new root and its new parents are closed to other users", async () => {
  useUmask(0o022);
  const directory = worldReadableDirectory();
  await open(join(directory, "parent/root"));
  expect(modesBelow(directory)).toMatchObject({ parent: "750", "parent/root": "700" });
});

test("reading leaves the modes of existing files unchanged, and a write closes its file", async () => {
  useUmask(0o022);
  const root = worldReadableDirectory();
  const first = await open(root);
  await first.apply("yaml", podManifest("a"));
  await first.close();
  for (const path of Object.keys(modesBelow(root))) chmodSync(join(root, path), 0o755);
  const before = modesBelow(root);

  const readOnly = await openFsReadOnly({ root });
  await readOnly.snapshot();
  await readOnly.close();
  const backend = await open(root);
  await backend.get(podRef("a"), "json");
  expect(modesBelow(root)).toEqual(before);

  await backend.apply("yaml", podManifest("a", "changed"));
  await backend.close();
  expect(modesBelow(root)).toEqual({ ...before, "Pod/default/a.envelope": "640" });
});
