/** Worker threads that fail to start or crash, and the settings that they must not inherit. */

import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import type * as threads from "node:worker_threads";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { threadRunner } from "../src/commit/job-runners.ts";
import { lateThreadRunner } from "../src/commit/late-thread-runner.ts";
import { plugin } from "../src/plugin.ts";
import { failureOf, makeDirectory, openWithThreads, podManifest } from "./support.ts";

/** How many more threads can be created. */
const system = vi.hoisted(() => ({
  left: Infinity,
  /** How many threads exit before they come online, as when file descriptors run out. */
  stillborn: 0,
  begun: new Set<threads.Worker>(),
}));

vi.mock("node:worker_threads", async (importOriginal) => {
  const original = await importOriginal<typeof threads>();
  return {
    ...original,
    Worker: class extends original.Worker {
      constructor(script: string | URL, options?: threads.WorkerOptions) {
        if (system.left-- <= 0) throw new Error("Worker initialization failure: EAGAIN");
        super(script, options);
        system.begun.add(this);
        this.once("exit", () => system.begun.delete(this));
        if (system.stillborn-- <= 0) return;
        const error = new Error("Worker initialization failure: EMFILE");
        process.nextTick(() => this.emit("error", error));
        void this.terminate();
      }
    },
  };
});

afterEach(() => {
  system.left = Infinity;
  system.stillborn = 0;
  vi.unstubAllEnvs();
});

test("a store that is opened by its address starts threads only once it is busy", async () => {
  const address = plugin.parse(makeDirectory(), { base: ".", environment: {} });
  await using backend = await address.open({ create: true, defaultNamespace: "default" });
  await backend.apply("yaml", podManifest("first"));
  expect(system.begun.size).toBe(0);
  await Promise.all(
    Array.from({ length: 600 }, (_, index) => backend.apply("yaml", podManifest(`pod-${index}`))),
  );
  expect(system.begun.size).toBeGreaterThan(0);
});

test("a runner that has started no thread also refuses jobs after close", async () => {
  const runner = lateThreadRunner({ root: makeDirectory(), syncs: false });
  await runner.close();
  await expect(runner.run([])).rejects.toMatchObject({ code: "closed" });
});

test("a runner that has started no thread finishes its jobs before it closes", async () => {
  const root = makeDirectory();
  const runner = lateThreadRunner({ root, syncs: false });
  const running = runner.run([{ phase: "prepare", durable: [], items: [["Pod/default/a"]] }]);
  await runner.close();
  expect(existsSync(join(root, "Pod/default"))).toBe(true);
  await running;
});

test("writes continue on the existing threads", async () => {
  const backend = await openWithThreads(makeDirectory());
  for (const left of [1, 0]) {
    system.left = left;
    const names = Array.from({ length: 20 }, (_, index) => `pod-${left}-${index}`);
    await Promise.all(names.map((name) => backend.apply("yaml", podManifest(name))));
  }
  system.left = Infinity;
  await backend.apply("yaml", podManifest("later"));
  expect(backend.resourceCount()).toBe(41);
});

test("work queued on a thread that fails to start moves to a running one", async () => {
  const backend = await openWithThreads(makeDirectory());
  await backend.apply("yaml", podManifest("first"));
  system.stillborn = 100;
  const names = Array.from({ length: 200 }, (_, index) => `pod-${index}`);
  await Promise.all(names.map((name) => backend.apply("yaml", podManifest(name))));
  expect(system.stillborn).toBeLessThan(100);
  expect(backend.resourceCount()).toBe(201);
});

test("if no thread is running, work queued on one that fails to start is refused and the store stays usable", async () => {
  const backend = await openWithThreads(makeDirectory());
  await backend.apply("yaml", podManifest("first"));
  for (const thread of system.begun) await thread.terminate();
  system.stillborn = 100;
  expect(await failureOf(backend.apply("yaml", podManifest("refused")))).toMatchObject({
    code: "unavailable",
    outcome: "none",
    retryable: true,
  });
  system.stillborn = 0;
  await backend.apply("yaml", podManifest("later"));
  expect(backend.resourceCount()).toBe(2);
});

test("a root does not open without a thread, and opens once one is available", async () => {
  const root = makeDirectory();
  system.left = 0;
  expect(await failureOf(openWithThreads(root))).toMatchObject({
    code: "unavailable",
    outcome: "none",
  });
  system.left = Infinity;
  await openWithThreads(root);
});

test("a thread lost between writes is replaced, or only that write is refused", async () => {
  const runner = threadRunner({ root: makeDirectory(), syncs: false });
  await runner.run([]);
  for (const thread of system.begun) await thread.terminate();
  system.left = 0;
  await expect(runner.run([])).rejects.toMatchObject({ code: "unavailable", outcome: "none" });
  system.left = Infinity;
  await expect(runner.run([])).resolves.toEqual([]);
  await runner.close();
});

/** Makes the next thread that gets a request exit without an answer. */
function crashAtNextRequest(): void {
  let hasCrashed = false;
  for (const thread of system.begun) {
    const post = thread.postMessage.bind(thread);
    thread.postMessage = (request, transfer) => {
      if (hasCrashed) return post(request, transfer);
      hasCrashed = true;
      void thread.terminate();
    };
  }
}

test("a write whose thread crashes has an unknown outcome, and fails the store", async () => {
  const backend = await openWithThreads(makeDirectory());
  crashAtNextRequest();
  const failure = await failureOf(backend.apply("yaml", podManifest("nginx")));
  expect(failure).toMatchObject({ code: "unavailable", outcome: "unknown" });
  expect(backend.diagnostics().state).toBe("failed");
});

test("work that a crashed thread may have done is not repeated on another", async () => {
  const runner = threadRunner({ root: makeDirectory(), syncs: false });
  onTestFinished(() => runner.close());
  await Promise.all([runner.run([]), runner.run([])]);
  crashAtNextRequest();
  await expect(runner.run([])).rejects.not.toHaveProperty("outcome");
});

test("an error on a thread reaches the caller with its errno", async () => {
  const runner = threadRunner({ root: makeDirectory(), syncs: false });
  onTestFinished(() => runner.close());
  await expect(runner.list("missing")).rejects.toMatchObject({ code: "ENOENT" });
});

test("overlapping appends share one thread, which keeps their order", async () => {
  const runner = threadRunner({ root: makeDirectory(), syncs: false, inOrder: true });
  onTestFinished(() => runner.close());
  await Promise.all([runner.run([]), runner.run([])]);
  expect(system.begun.size).toBe(1);
});

test("a program that leaves its store open finishes its write and exits", async ({ signal }) => {
  const root = makeDirectory();
  // The directory blocks the file, so the journal would retry forever.
  const program = `
    import { mkdirSync } from "node:fs";
    import { createFsBackend } from "${new URL("../src/index.ts", import.meta.url).href}";
    import { podManifest } from "${new URL("manifest.ts", import.meta.url).href}";
    const store = await createFsBackend({ root: ".", journal: true });
    const { operation } = await store.apply("yaml", podManifest("nginx"));
    mkdirSync("Pod/default/nginx.envelope");
    console.log(operation);
  `;
  const args = ["--input-type=module", "--eval", program];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: root, signal });
  expect(stdout).toBe("created\n");
});

test("no thread starts after close, even for a late or in-flight read", async () => {
  const runner = threadRunner({ root: makeDirectory(), syncs: false });
  await runner.run([]);
  const underWay = Promise.allSettled([runner.list("."), runner.read(".", ["a"], 10)]);
  const closed = runner.close();
  const late = [() => runner.list("."), () => runner.read(".", ["a"], 10), () => runner.run([])];
  const refused = { code: "closed", outcome: "none" };
  for (const request of late) await expect(request()).rejects.toMatchObject(refused);
  await Promise.all([closed, underWay]);
  for (const request of late) await expect(request()).rejects.toMatchObject(refused);
  expect(system.begun.size).toBe(0);
});

test("worker threads do not inherit NODE_OPTIONS", async () => {
  vi.stubEnv("NODE_OPTIONS", "--require /nowhere/to/be/found.cjs");
  const backend = await openWithThreads(makeDirectory());
  await backend.apply("yaml", podManifest("nginx"));
  expect(backend.resourceCount()).toBe(1);
});
