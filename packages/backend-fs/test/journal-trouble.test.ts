/** A journal with files that cannot be written, and a journal on a full disk. */

import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { Change } from "../src/commit/commit-batch.ts";
import { DurableTree } from "../src/durable-tree.ts";
import { type FileOperations, fileOperations } from "../src/file-operations.ts";
import { Journal } from "../src/journal/journal.ts";
import { replayJournal } from "../src/journal/replay-journal.ts";
import { openFsBackend } from "../src/open-fs-backend.ts";
import { fillUp, mountFilesystem } from "./mounted-filesystem.ts";
import { ObservedOperations } from "./observed-operations.ts";
import { diskOver, failureOf, makeDirectory, open, podManifest, podRef } from "./support.ts";

const pathOf = (name: string): string => `Pod/default/${name}.envelope`;

const putting = (name: string, text = ""): Change => ({
  put: { path: pathOf(name), bytes: Buffer.from(text) },
  removes: [],
});

/** Three of these exceed both the backlog limit and the segment size. */
const large = (name: string): Change => ({
  put: { path: pathOf(name), bytes: new Uint8Array(24 * 1024 * 1024) },
  removes: [],
});

const removing = (name: string): Change => ({ removes: [pathOf(name)] });

/** A journal that flushes only on request, and its tree. */
class Bench {
  readonly root = makeDirectory();
  readonly tree: DurableTree;
  readonly journal: Journal;

  constructor(operations: FileOperations = fileOperations) {
    vi.useFakeTimers({ toFake: ["setTimeout"] });
    onTestFinished(() => void vi.useRealTimers());
    this.tree = new DurableTree(this.root, diskOver(operations), false);
    this.journal = new Journal(this.tree);
  }

  has(name: string): boolean {
    return existsSync(join(this.root, pathOf(name)));
  }

  /** Puts a directory at the path of an acknowledged write, and lets the flush fail on it. */
  async takePlace(name: string): Promise<void> {
    await this.journal.commit(putting(name));
    mkdirSync(join(this.root, pathOf(name)), { recursive: true });
    await failureOf(this.journal.drain());
  }

  freePlace(name: string): void {
    rmdirSync(join(this.root, pathOf(name)));
  }

  segments(): readonly string[] {
    return readdirSync(join(this.root, "_journal")).sort();
  }

  /** The content that a file would have after a crash now and a reopen. */
  async afterCrash(name: string): Promise<string | undefined> {
    const root = join(makeDirectory(), "copy");
    cpSync(this.root, root, { recursive: true });
    const copy = new DurableTree(root, diskOver(fileOperations), false);
    await replayJournal(copy).catch(() => undefined);
    const path = join(root, pathOf(name));
    return existsSync(path) ? readFileSync(path, "utf8") : undefined;
  }
}

function noSpace(): Error {
  return Object.assign(new Error("injected"), { code: "ENOSPC" });
}

/** A disk with no space for resource files until this file is removed. */
function fullUntilGone(name: string): FileOperations & { fill(): void } {
  let isFull = false;
  return {
    ...fileOperations,
    fill: () => void (isFull = true),
    async create(path, mode) {
      if (isFull && path.includes("/_tmp/")) throw noSpace();
      return fileOperations.create(path, mode);
    },
    async unlink(path) {
      await fileOperations.unlink(path);
      if (path.endsWith(pathOf(name))) isFull = false;
    },
  };
}

describe("a file that cannot be written", () => {
  test("does not block a later removal that frees space for it", async () => {
    const disk = fullUntilGone("old");
    const { tree, journal, ...bench } = new Bench(disk);
    await tree.commit(putting("old"));
    disk.fill();
    await journal.commit(putting("new"));
    expect(await failureOf(journal.drain())).toMatchObject({ code: "no_space" });
    await journal.commit(removing("old"));
    await journal.drain();
    expect(readdirSync(join(bench.root, "Pod/default"))).toEqual(["new.envelope"]);
    expect(journal.statistics).toEqual({ pending: 0, pendingBytes: 0, problem: null });
  });

  test("does not block other files, is reported, and is retried", async () => {
    const bench = new Bench();
    const { journal } = bench;
    await bench.takePlace("taken");
    await journal.commit(putting("free"));
    const failure = await failureOf(journal.drain());
    expect(failure.reason).toContain("cannot flush the journal to the resource files");
    expect(bench.has("free")).toBe(true);
    expect(journal.statistics).toMatchObject({
      pending: 1,
      problem: expect.stringContaining(pathOf("taken")) as string,
    });
    bench.freePlace("taken");
    await journal.drain();
    expect(bench.has("taken")).toBe(true);
    expect(bench.segments()).toEqual([]);
  });

  test("is no longer pending once it is deleted", async () => {
    const disk = fullUntilGone("old");
    const bench = new Bench(disk);
    disk.fill();
    await bench.journal.commit(putting("new"));
    expect(await failureOf(bench.journal.drain())).toMatchObject({ code: "no_space" });
    await bench.journal.commit(removing("new"));
    await bench.journal.drain();
    expect(bench.segments()).toEqual([]);
  });

  test("keeps later segments, since a crash would otherwise restore overwritten data", async () => {
    const bench = new Bench();
    await bench.journal.commit(putting("a", "older"));
    await bench.takePlace("taken");
    await bench.journal.commit(putting("a", "newer"));
    await failureOf(bench.journal.drain());
    expect(await bench.afterCrash("a")).toBe("newer");
    for (let count = 0; count < 4; count++) await bench.journal.commit(large("large"));
    await failureOf(bench.journal.drain());
    expect(bench.segments()).toEqual(["1", "2", "3"]);
    expect(await bench.afterCrash("a")).toBe("newer");
    await bench.journal.commit(removing("a"));
    await failureOf(bench.journal.drain());
    expect(bench.has("a")).toBe(false);
    expect(await bench.afterCrash("a")).toBeUndefined();
  });

  test("does not add a segment with every retry", async () => {
    const bench = new Bench();
    await bench.takePlace("taken");
    for (const name of ["a", "b", "c"]) {
      await bench.journal.commit(putting(name));
      await failureOf(bench.journal.drain());
    }
    expect(bench.segments()).toEqual(["1", "2"]);
  });

  test("does not block a burst, but refuses writers once the journal reaches its limit", async () => {
    const bench = new Bench();
    await bench.takePlace("taken");
    for (const name of ["a", "b", "c", "d", "e"]) await bench.journal.commit(large(name));
    const writeOn = async (): Promise<void> => {
      for (let count = 0; count < 20; count++) await bench.journal.commit(large("a"));
    };
    expect(await failureOf(writeOn())).toMatchObject({ code: "conflict", outcome: "none" });
    bench.freePlace("taken");
    await bench.journal.drain();
    await bench.journal.commit(large("a"));
    await bench.journal.close();
  });
});

describe("a removal that does not fit in the journal", () => {
  test.each(["makeDirectory", "create", "writeAt"] as const)(
    "bypasses the journal if %s fails with ENOSPC",
    async (at) => {
      const root = makeDirectory();
      const before = await open(root);
      await before.apply("yaml", podManifest("old"));
      await before.close();
      const observed = new ObservedOperations();
      const backend = await openFsBackend({ root, journal: true }, diskOver(observed.operations));
      observed.arm({ at, errno: "ENOSPC" });
      await backend.delete(podRef("old"));
      const operations = observed.steps.map(({ operation }) => operation);
      expect(operations[operations.indexOf("unlink") + 1]).toBe("sync");
      expect(existsSync(join(root, pathOf("old")))).toBe(false);
      observed.arm({ at, errno: "ENOSPC" });
      const failure = await failureOf(backend.apply("yaml", podManifest("new")));
      expect(failure).toMatchObject({ code: "no_space", outcome: "none" });
      await backend.close();
    },
  );

  test("is refused if a replay would undo it, even though the file is written", async () => {
    const observed = new ObservedOperations();
    const bench = new Bench(observed.operations);
    await bench.journal.commit(putting("a", "kept"));
    await bench.takePlace("taken");
    expect(bench.has("a")).toBe(true);
    await bench.journal.commit(putting("b"));
    observed.arm({ at: "writeAt", errno: "ENOSPC" });
    const failure = await failureOf(bench.journal.commit(removing("a")));
    expect(failure).toMatchObject({ code: "no_space", outcome: "none" });
    expect(bench.has("a")).toBe(true);
    expect(await bench.afterCrash("a")).toBe("kept");
  });
});

test(
  "on a full disk, deletes free space for journaled writes",
  { timeout: 120_000 },
  async ({ skip }) => {
    const mount = await mountFilesystem("ext4", skip);
    const root = join(mount, "store");
    const note = "x".repeat(100_000);
    const numbers = Array.from({ length: 20 }, (_, number) => number);
    // These have left the journal. A resource with a record there cannot bypass it.
    const before = await open(root);
    await Promise.all(numbers.map((at) => before.apply("yaml", podManifest(`old${at}`, note))));
    await before.close();
    const backend = await open(root, { journal: true });
    // Write fewer than were deleted, because the journal takes space too.
    const fewer = numbers.slice(10);
    await Promise.all(fewer.map((at) => backend.apply("yaml", podManifest(`new${at}`, note))));
    fillUp(mount);
    await Promise.all(numbers.map((at) => backend.delete(podRef(`old${at}`))));
    await vi.waitFor(
      () => expect(backend.diagnostics()["journal"]).toMatchObject({ pending: 0, problem: null }),
      { timeout: 60_000 },
    );
    await backend.close();
    const reopened = await open(root);
    expect(reopened.resourceCount()).toBe(fewer.length);
    await reopened.close();
  },
);
