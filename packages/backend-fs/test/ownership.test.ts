/** What root creates in another user's store goes to that user, and nothing else does. */

import { chownSync, lstatSync, mkdirSync, readdirSync, renameSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { directOperations } from "./direct-operations.ts";
import { makeDirectory, open, openOver, openWithThreads, podManifest } from "./support.ts";

const [uid, gid] = [65_534, 65_533];

function entriesOf(root: string): readonly string[] {
  return readdirSync(root, { recursive: true, encoding: "utf8" }).sort();
}

function notOwned(root: string): readonly string[] {
  return entriesOf(root).filter((path) => {
    const found = lstatSync(join(root, path), { throwIfNoEntry: false });
    return found !== undefined && (found.uid !== uid || found.gid !== gid);
  });
}

/** An empty store of the user's, in a directory of root's, as on a mounted volume. */
async function usersStore(): Promise<string> {
  const root = makeDirectory();
  await (await open(root)).close();
  for (const path of entriesOf(root)) chownSync(join(root, path), uid, gid);
  return root;
}

describe.runIf(process.getuid?.() === 0)("when root writes", () => {
  test("the owner gets the files and directories of an apply", async () => {
    const root = await usersStore();
    await (await openWithThreads(root)).apply("yaml", podManifest("a"));
    expect(entriesOf(root)).toContain("Pod/default/a.envelope");
    expect(notOwned(root)).toEqual([]);
    expect(lstatSync(root).uid).toBe(0);
  });

  test("the owner gets the journal, and the files that it writes", async () => {
    const root = await usersStore();
    const store = await open(root, { journal: true });
    await store.apply("yaml", podManifest("a"));
    expect(entriesOf(root)).toContain("_journal/1");
    expect(notOwned(root).filter((path) => path.startsWith("_journal"))).toEqual([]);
    await store.close();
    expect(notOwned(root)).toEqual([]);
  });

  test("the owner could finish a restore that stops at any rename", async () => {
    const source = await open(makeDirectory());
    await source.apply("yaml", podManifest("a"));
    const root = await usersStore();
    const atRenames: (readonly string[])[] = [];
    const store = await openOver(root, {
      ...directOperations,
      rename(from, to) {
        atRenames.push(notOwned(root));
        return directOperations.rename(from, to);
      },
    });
    await store.restore(await source.snapshot());
    expect([...atRenames, notOwned(root)]).toEqual([[], [], []]);
  });

  test("a new store belongs to the owner of its directory", async () => {
    const root = makeDirectory();
    chownSync(root, uid, gid);
    await (await open(root)).apply("yaml", podManifest("a"));
    expect(notOwned(root)).toEqual([]);
  });

  test("root's own store stays with root, even in a user's directory", async () => {
    const home = makeDirectory();
    chownSync(home, uid, gid);
    const root = join(home, "data");
    await (await open(root)).close();
    expect(lstatSync(root).uid).toBe(0);
    chownSync(root, uid, gid);
    await (await open(root)).apply("yaml", podManifest("a"));
    expect(notOwned(root)).toEqual(entriesOf(root));
  });

  test("a directory that appears just before the store creates it keeps its owner", async () => {
    const root = await usersStore();
    const store = await openOver(root, {
      ...directOperations,
      makeDirectory(path, mode) {
        if (path.endsWith("/Pod")) mkdirSync(path);
        return directOperations.makeDirectory(path, mode);
      },
    });
    await store.apply("yaml", podManifest("a"));
    expect(notOwned(root)).toEqual(["Pod"]);
  });

  test.each(["Pod", "Pod/default"])("nothing is given away through a link at %s", async (link) => {
    const [root, outside] = [await usersStore(), makeDirectory()];
    mkdirSync(join(outside, "Pod/default"), { recursive: true });
    const store = await openOver(root, {
      ...directOperations,
      async makeDirectory(path, mode) {
        await directOperations.makeDirectory(path, mode);
        if (!path.endsWith("/Pod/default")) return;
        renameSync(join(root, link), join(root, ".replaced"));
        symlinkSync(join(outside, link), join(root, link));
      },
    });
    await expect(store.apply("yaml", podManifest("a"))).rejects.toMatchObject({ outcome: "none" });
    expect(notOwned(outside)).toEqual(["Pod", "Pod/default"]);
  });
});
