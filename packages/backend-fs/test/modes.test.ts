/** Other users never get access to what the store creates, and a group only in a shared store. */

import { execFileSync, spawnSync } from "node:child_process";
import { chmodSync, chownSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { main } from "../src/cli/main.ts";
import { syncFileOperations } from "../src/commit/sync-file-operations.ts";
import { type FileOperations, fileOperations } from "../src/file-operations.ts";
import { openFsReadOnly } from "../src/index.ts";
import { openFsBackend } from "../src/open-fs-backend.ts";
import { diskOver, makeDirectory, open, openWithThreads, podManifest, podRef } from "./support.ts";

function useUmask(umask: number): void {
  const previous = process.umask(umask);
  onTestFinished(() => void process.umask(previous));
}

function directoryWithMode(mode: number): string {
  const directory = makeDirectory();
  chmodSync(directory, mode);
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

async function applyPod(root: string, name: string): Promise<void> {
  const backend = await openWithThreads(root);
  await backend.apply("yaml", podManifest(name));
  await backend.close();
}

/** Returns the path of the new profile, which is in a directory that every user can enter. */
async function bless(root: string): Promise<string> {
  const profile = join(directoryWithMode(0o755), "profile.json");
  const terminal = { print() {}, printError() {}, paint: (_: unknown, text: string) => text };
  const args = ["bless", root, "--profile", profile, "--durability", "process"];
  expect(await main(args, terminal)).toBe(0);
  return profile;
}

test.each([
  { root: "755", umask: "022", file: "600", directory: "700" },
  { root: "777", umask: "000", file: "600", directory: "700" },
  { root: "2700", umask: "000", file: "600", directory: "700" },
  { root: "2750", umask: "027", file: "640", directory: "750" },
  { root: "2750", umask: "002", file: "640", directory: "750" },
  { root: "2750", umask: "077", file: "600", directory: "700" },
  { root: "2777", umask: "000", file: "660", directory: "770" },
])("in a root of mode $root, with umask $umask, files get $file", async (modes) => {
  const { file, directory } = modes;
  useUmask(Number.parseInt(modes.umask, 8));
  const root = directoryWithMode(Number.parseInt(modes.root, 8));
  await applyPod(root, "a");
  await applyPod(root, "b");
  expect(modesBelow(root)).toEqual({
    ".gitattributes": file,
    _lock: file,
    "_meta.json": file,
    Pod: directory,
    "Pod/default": directory,
    "Pod/default/a.envelope": file,
    "Pod/default/b.envelope": file,
  });
  expect(modeOf(await bless(root))).toBe(file);
  expect(modeOf(root)).toBe(modes.root.slice(-3));
});

describe.each([
  ["asynchronous", fileOperations],
  ["blocking", syncFileOperations],
])("with %s calls", (_, inner) => {
  test.each([
    { mode: 0o755, file: "600", directory: "700" },
    { mode: 0o2755, file: "640", directory: "750" },
  ])("journal, temporary and restore files start as $file", async ({ mode, file, directory }) => {
    useUmask(0);
    const root = directoryWithMode(mode);
    const created: Record<string, string> = {};
    const record = (path: string): void => {
      created[path.slice(root.length + 1)] = modeOf(path);
    };
    const operations: FileOperations = {
      ...inner,
      async create(path, wanted) {
        const opened = await inner.create(path, wanted);
        record(path);
        return opened;
      },
      async makeDirectory(path, wanted) {
        await inner.makeDirectory(path, wanted);
        record(path);
      },
    };
    const backend = await openFsBackend({ root, journal: true }, diskOver(operations));
    onTestFinished(() => backend.close());
    await backend.apply("yaml", podManifest("a"));
    await backend.restore(await backend.snapshot());
    expect(created).toMatchObject({
      "_meta.json.tmp": file,
      _journal: directory,
      "_journal/1": file,
      _tmp: directory,
      "_tmp/0": file,
      _restore: directory,
      "_restore/0": file,
      "_restore/intent.json.tmp": file,
    });
    expect(new Set(Object.values(created))).toEqual(new Set([file, directory]));
  });
});

test("a new root and its new parents are private, even below a setgid directory", async () => {
  useUmask(0);
  const directory = directoryWithMode(0o2775);
  await applyPod(join(directory, "parent/root"), "a");
  expect(new Set(Object.values(modesBelow(directory)))).toEqual(new Set(["600", "700"]));
});

test.each([
  { meta: 0o600, root: 0o2770, file: "600" },
  { meta: 0o604, root: 0o755, file: "600" },
  { meta: 0o640, root: 0o700, file: "640" },
  { meta: 0o666, root: 0o755, file: "660" },
])("later files follow the group's bits of _meta.json: $file", async (modes) => {
  useUmask(0);
  const root = makeDirectory();
  await applyPod(root, "a");
  chmodSync(join(root, "_meta.json"), modes.meta);
  chmodSync(root, modes.root);
  await applyPod(root, "b");
  expect(modeOf(join(root, "Pod/default/b.envelope"))).toBe(modes.file);
});

test("reading leaves the modes of existing files unchanged, and a write closes its file", async () => {
  useUmask(0o022);
  const root = directoryWithMode(0o755);
  await applyPod(root, "a");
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

describe.runIf(process.getuid?.() === 0)("for a second user", () => {
  const member = { uid: 65_534, gid: process.getgid?.() ?? 0 };
  const stranger = { uid: 65_534, gid: 65_534 };

  function canRead(user: typeof member, path: string): boolean {
    const { status, error } = spawnSync("cat", [path], user);
    if (error !== undefined) throw error;
    return status === 0;
  }

  test("a new store in an ordinary directory is closed to the writer's group", async () => {
    useUmask(0o022);
    const root = directoryWithMode(0o755);
    await applyPod(root, "a");
    const paths = Object.keys(modesBelow(root));
    expect(paths).toContain("Pod/default/a.envelope");
    expect(paths.filter((path) => canRead(member, join(root, path)))).toEqual([]);
  });

  test("a root of mode 2750 lets in its own group, and not the writer's", async () => {
    useUmask(0o027);
    const root = makeDirectory();
    chownSync(root, 0, stranger.gid);
    chmodSync(root, 0o2750);
    await applyPod(root, "a");
    const file = join(root, "Pod/default/a.envelope");
    expect([canRead(stranger, file), canRead(member, file)]).toEqual([true, false]);
  });

  test("what is applied to a git clone is closed to other users", async () => {
    useUmask(0o022);
    const [origin, clone] = [makeDirectory(), directoryWithMode(0o755)];
    await applyPod(origin, "a");
    const git = (...args: readonly string[]): void => {
      const identity = ["-c", "user.name=test", "-c", "user.email=test@example.com"];
      execFileSync("git", [...identity, ...args], { cwd: origin, stdio: "pipe" });
    };
    git("init");
    git("add", ".");
    git("commit", "--message=store");
    git("clone", ".", clone);
    await applyPod(clone, "b");
    expect(canRead(stranger, join(clone, "Pod/default/a.envelope"))).toBe(true);
    expect(canRead(stranger, join(clone, "Pod/default/b.envelope"))).toBe(false);
  });

  test("the owner of a store can read a profile that root has written for it", async () => {
    useUmask(0o022);
    const root = makeDirectory();
    chownSync(root, stranger.uid, stranger.gid);
    expect(canRead(stranger, await bless(root))).toBe(true);
  });
});
