/** Which appends of the journal run on the calling thread. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Job, JobRunner } from "../src/commit/job.ts";
import { inProcessRunner } from "../src/commit/job-runners.ts";
import { syncFileOperations } from "../src/commit/sync-file-operations.ts";
import { appendRunner } from "../src/journal/append-runner.ts";
import { ObservedOperations } from "./observed-operations.ts";
import { makeDirectory } from "./support.ts";

/** A runner whose disk has already been fast for a while. */
async function onFastDisk() {
  const root = makeDirectory();
  writeFileSync(join(root, "log"), "");
  const place = { root, syncs: true, inOrder: true };
  const disk = { appendMs: 0.1, now: 0 };
  const timedOperations = {
    ...syncFileOperations,
    syncData: async () => void (disk.now += disk.appendMs),
  };
  const here = new ObservedOperations(timedOperations);
  const thread = new ObservedOperations(timedOperations);
  const threads = inProcessRunner(place, thread.operations);
  const runner = appendRunner(place, threads, here.operations, () => disk.now);
  let offset = 0;
  const append = (text: string, changes = 1): ReturnType<JobRunner["run"]> => {
    const jobs: Job[] = [
      { phase: "prepare", durable: [], items: Array.from({ length: changes }, () => []) },
      { phase: "append", path: "log", offset, items: [new Uint8Array(Buffer.from(text))] },
    ];
    offset += text.length;
    return runner.run(jobs);
  };
  const whereRuns = async (text: string, changes?: number): Promise<string> => {
    here.arm();
    await append(text, changes);
    return here.steps.length > 0 ? "here" : "thread";
  };
  const first = await whereRuns(".");
  for (let count = 0; count < 10; count++) await append(".");
  thread.arm();
  const content = (): string => readFileSync(join(root, "log"), "utf8").replace(/^\.+/, "");
  return { disk, here, thread, append, whereRuns, first, content };
}

test("only one small change runs here, and only once the disk has been fast", async () => {
  const { first, whereRuns } = await onFastDisk();
  expect(first).toBe("thread");
  expect(await whereRuns("a")).toBe("here");
  expect(await whereRuns("ab", 2)).toBe("thread");
  expect(await whereRuns("a".repeat(100_000))).toBe("thread");
});

test("after a slow append, the next ones use the thread until the disk is fast again", async () => {
  const { disk, whereRuns } = await onFastDisk();
  disk.appendMs = 50;
  expect([await whereRuns("a"), await whereRuns("a")]).toEqual(["here", "thread"]);
  disk.appendMs = 0.1;
  for (let count = 0; count < 30; count++) await whereRuns("a");
  expect(await whereRuns("a")).toBe("here");
});

test("appends keep their order across both threads, and let the event loop run", async () => {
  const { append, content } = await onFastDisk();
  let hasTurned = false;
  setImmediate(() => (hasTurned = true));
  await Promise.all([append("a"), append("b"), append("c")]);
  expect(content()).toBe("abc");
  expect(hasTurned).toBe(true);
});

test("a failed fsync here stops an append that was already submitted", async () => {
  const { append, here, thread, content } = await onFastDisk();
  here.arm({ at: "syncData", errno: "EIO" });
  const [, [refused]] = await Promise.all([append("a"), append("b")]);
  expect(refused?.failure).toMatchObject({ errno: "EIO", outcome: "none" });
  expect(thread.steps).toEqual([]);
  expect(content()).toBe("a");
});

test("a failed fsync on the thread stops a later append here", async () => {
  const { append, thread, content } = await onFastDisk();
  thread.arm({ at: "syncData", errno: "EIO" });
  await append("ab", 2);
  const [refused] = await append("c");
  expect(refused?.failure).toMatchObject({ errno: "EIO", outcome: "none" });
  expect(content()).toBe("ab");
});
