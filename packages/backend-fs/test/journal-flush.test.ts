/** When the journal writes its files without being asked, and when writers wait for that. */

import { existsSync, mkdirSync, readFileSync, rmdirSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import type { Change } from "../src/commit/commit-batch.ts";
import { DurableTree } from "../src/durable-tree.ts";
import type { FileOperations } from "../src/file-operations.ts";
import { Journal } from "../src/journal/journal.ts";
import { directOperations } from "./direct-operations.ts";
import { diskOver, failureOf, injected, makeDirectory } from "./support.ts";

const pathOf = (name: string): string => `Pod/default/${name}.envelope`;

const putting = (name: string, text = ""): Change => ({
  put: { path: pathOf(name), bytes: Buffer.from(text) },
  removes: [],
});

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
});

function openJournal(operations: Partial<FileOperations> = {}) {
  const root = makeDirectory();
  const tree = new DurableTree(root, diskOver({ ...directOperations, ...operations }), true);
  const journal = new Journal(tree);
  onTestFinished(() => journal.close());
  const fileOf = (name: string): string => join(root, pathOf(name));
  const textOf = (name: string): string => readFileSync(fileOf(name), "utf8");
  return { root, tree, journal, fileOf, textOf };
}

/** Holds a flush just before it puts a file in place. */
function heldFlush() {
  const reached = Promise.withResolvers<void>();
  const released = Promise.withResolvers<void>();
  const rename: FileOperations["rename"] = async (from, to) => {
    reached.resolve();
    await released.promise;
    await directOperations.rename(from, to);
  };
  return { rename, reached: reached.promise, release: released.resolve };
}

/** Fires the journal's timers until the assertion holds. */
function eventually(assertion: () => void): Promise<void> {
  const attempt = (): void => {
    vi.runOnlyPendingTimers();
    assertion();
  };
  return vi.waitFor(attempt, { interval: 1, timeout: 60_000 });
}

test("files are written although the writer never pauses", async () => {
  const { journal, fileOf } = openJournal();
  await journal.commit(putting("first"));
  const write = async (): Promise<boolean> => {
    vi.advanceTimersByTime(300);
    await journal.commit(putting("busy"));
    return existsSync(fileOf("first"));
  };
  await expect.poll(write, { interval: 1 }).toBe(true);
});

test("files are written after a burst that outlasts the first timer", async () => {
  const { journal, textOf } = openJournal();
  await journal.commit(putting("a", "older"));
  vi.advanceTimersByTime(300);
  await journal.commit(putting("a", "newer"));
  await eventually(() => expect(textOf("a")).toBe("newer"));
});

test("a write during the flush of its file reaches that file too", async () => {
  const { rename, reached, release } = heldFlush();
  const { journal, textOf } = openJournal({ rename });
  await journal.commit(putting("a", "older"));
  vi.runOnlyPendingTimers();
  await reached;
  await journal.commit(putting("a", "newer"));
  release();
  await eventually(() => expect(textOf("a")).toBe("newer"));
});

test("a close during a flush keeps the writes that came after the flush began", async () => {
  const { rename, reached, release } = heldFlush();
  const { journal, textOf } = openJournal({ rename });
  await journal.commit(putting("a"));
  vi.runOnlyPendingTimers();
  await reached;
  await journal.commit(putting("b", "late"));
  const closed = journal.close();
  release();
  await closed;
  expect(textOf("b")).toBe("late");
});

test("a blocked file is written once its path is free, without another call", async () => {
  const { journal, fileOf, textOf } = openJournal();
  await journal.commit(putting("a", "kept"));
  mkdirSync(fileOf("a"));
  await eventually(() => expect(journal.statistics.problem).not.toBeNull());
  rmdirSync(fileOf("a"));
  await eventually(() => expect(textOf("a")).toBe("kept"));
});

test("the removal of a segment is retried, although no file is pending", async () => {
  let isBusy = true;
  const { journal } = openJournal({
    unlink: (path) => (isBusy ? Promise.reject(injected("EBUSY")) : directOperations.unlink(path)),
  });
  await journal.commit(putting("a"));
  await eventually(() => expect(journal.statistics.problem).not.toBeNull());
  isBusy = false;
  await eventually(() => expect(journal.statistics.problem).toBeNull());
});

test("a closed journal does not retry, because another handle may own the root", async () => {
  const { root, journal, fileOf } = openJournal();
  await journal.commit(putting("a"));
  mkdirSync(fileOf("a"));
  vi.runOnlyPendingTimers();
  await journal.close();
  expect(vi.getTimerCount()).toBe(0);
  expect(existsSync(join(root, "_journal/1"))).toBe(true);
});

test("a write stays pending if its whole batch is refused", async () => {
  const { tree, journal } = openJournal();
  await journal.commit(putting("a"));
  tree.fail("injected", undefined);
  await eventually(() => expect(journal.statistics.problem).not.toBeNull());
  expect(journal.statistics.pending).toBe(1);
});

test("a writer does not wait for a backlog of files that cannot be written", async () => {
  const { journal } = openJournal({
    async create(path, mode) {
      if (path.includes("/_tmp/")) throw injected("ENOSPC");
      return directOperations.create(path, mode);
    },
  });
  const bytes = new Uint8Array(65 * 1024 * 1024);
  await journal.commit({ put: { path: pathOf("large"), bytes }, removes: [] });
  const failure = await failureOf(journal.commit(putting("next")));
  expect(failure).toMatchObject({ code: "no_space", outcome: "none" });
});
