/** `withPolling` makes a change stream from a log that can only be read. */

import { once } from "node:events";
import {
  BackendError,
  createBackend,
  type LogRecord,
  type PolledLog,
  type PollingDriver,
  type StoreBackend,
  withPolling,
} from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { beforeEach, expect, test } from "vitest";
import { SharedSystem, SystemDriver } from "./changes/shared-system.ts";
import { eventsOf } from "./changes/support.ts";
import { Gate } from "./map-driver.ts";
import { body, failure, ref, settle } from "./support.ts";

const pollMs = 1_600;

let clock: ManualClock;
let inner: SystemDriver;
let driver: PollingDriver;
let calls: string[];
beforeEach(() => {
  clock = new ManualClock();
  inner = new SystemDriver(new SharedSystem());
  calls = [];
});

/** Returns two records at a time. */
async function readAfter(after: bigint): Promise<LogRecord[]> {
  calls.push("readAfter");
  const { log, compacted } = inner.system;
  const commits = log.filter(({ position }) => position > Math.max(Number(after), compacted));
  return commits.slice(0, 2).map((commit) => ({
    position: BigInt(commit.position),
    changes: [
      commit.entry ? { type: "put", entry: commit.entry } : { type: "remove", ref: commit.ref },
    ],
  }));
}

async function latest(): Promise<bigint> {
  calls.push("latest");
  return BigInt(inner.system.head);
}

async function open(log: Partial<PolledLog> = {}): Promise<StoreBackend> {
  driver = withPolling(inner, { latest, readAfter, pollMs, clock, ...log });
  const store = await createBackend(driver, { name: "test", clock, idleSyncMs: Infinity });
  calls.length = 0;
  return store;
}

async function watching(store: StoreBackend): Promise<() => Promise<unknown>> {
  const next = await eventsOf(store);
  while ((await next())?.type !== "bookmark");
  await settle();
  calls.length = 0;
  return next;
}

function put(name: string): void {
  inner.system.put(ref(name), body(name));
}

test("a write and a read each cost one call, and do not wait for the timer", async () => {
  await using store = await open();
  await store.apply("native", body("a"));
  await store.get(ref("a"), "native");
  await settle();
  expect(calls).toEqual(["readAfter", "latest"]);
  expect(store.capabilities).toMatchObject({ sharing: "shared", reads: "linearizable" });
});

test("a read waits for every page of other clients' writes", async () => {
  await using store = await open();
  for (const name of ["a", "b", "c", "d", "e"]) put(name);
  expect((await store.list("Job", undefined, "native")).items).toHaveLength(5);
});

test("an idle stream polls every pollMs, and sooner after a change", async () => {
  await using store = await open();
  await clock.move(3 * pollMs);
  expect(calls).toEqual(["latest", "latest", "latest"]);
  put("a");
  await clock.move(pollMs);
  put("b");
  await clock.move(pollMs / 16);
  expect(store.resourceCount()).toBe(2);
});

test("wake polls at once, also right after a sync", async () => {
  await using store = await open();
  await driver.sync?.(new AbortController().signal).then(() => put("a"));
  driver.wake();
  await settle();
  expect(store.resourceCount()).toBe(1);
});

test.each([
  ["in the middle", 2],
  ["at the end", 3],
])("records that are missing %s of the log reset a watch", async (_, compacted) => {
  put("a");
  await using store = await open();
  const next = await watching(store);
  inner.system.remove(ref("a"));
  put("b");
  inner.system.compacted = compacted;
  await clock.move(pollMs);
  expect([await next(), await next()]).toMatchObject([
    { type: "reset" },
    { type: "added", resource: { ref: ref("b") } },
  ]);
});

test("a log that was rolled back resets a watch", async () => {
  put("a");
  await using store = await open();
  const next = await watching(store);
  inner.system = new SharedSystem();
  await clock.move(pollMs);
  expect([await next(), await next()]).toMatchObject([{ type: "reset" }, { type: "bookmark" }]);
});

test("positions may skip numbers if each record names the one before", async () => {
  await using store = await open({
    readAfter: async (after) => (await readAfter(after)).map((one) => ({ ...one, previous: 0n })),
  });
  inner.system.transact([]);
  put("a");
  await store.get(ref("a"), "native");
  expect(inner.loads).toBe(1);
});

test("the stream ends on abort, even if a poll never returns", async () => {
  const store = await open({ readAfter: () => new Promise(() => {}) });
  put("a");
  await clock.move(pollMs);
  await Promise.all([store.close(), clock.move(5_000)]);
  expect([inner.isClosed, store.diagnostics().lastError]).toEqual([true, null]);
});

test("the driver is closed only after a sync that cannot be aborted", async () => {
  const answer = new Gate();
  let isSlow = false;
  const store = await open({ latest: () => (isSlow ? answer.passed.then(latest) : latest()) });
  isSlow = true;
  const read = failure(store.list("Job", undefined, "native"));
  await settle();
  const closed = store.close();
  await clock.move(2_000);
  expect([inner.isClosed, (await read).code]).toEqual([false, "closed"]);
  answer.open();
  await closed;
});

test("an outage ends with the first poll that succeeds", async () => {
  let isDown = false;
  await using store = await open({
    latest: () => (isDown ? Promise.reject(new Error("connection refused")) : latest()),
  });
  await clock.move(20_000);
  isDown = true;
  await clock.move(20_000);
  expect((await failure(store.apply("native", body("a")))).code).toBe("unavailable");
  isDown = false;
  await clock.move(2_000);
  expect((await store.apply("native", body("a"))).operation).toBe("created");
});

test("a position that is a number is refused at open", async () => {
  const error = await failure(open({ latest: async () => 0 as never }));
  expect(error.reason).toMatch(/latest must provide a position as a bigint/);
});

test("the first successful poll ends an outage, also soon after another one", async () => {
  let isRefused = false;
  await using store = await open({
    async latest() {
      if (isRefused) throw new BackendError("permission_denied", "the login was refused");
      return latest();
    },
  });
  for (const name of ["a", "b"]) {
    isRefused = true;
    driver.wake();
    await settle();
    await clock.move(100);
    expect(await failure(store.apply("native", body(name)))).toMatchObject({ outcome: "none" });
    isRefused = false;
    await clock.move(1_000);
    await store.apply("native", body(name));
  }
});

test.for([
  { timeouts: 1, loads: 1 },
  { timeouts: Infinity, loads: 2 },
])(
  "a page that times out $timeouts times is passed with $loads loads",
  async ({ timeouts, loads }) => {
    let reads = 0;
    await using store = await open({
      async readAfter(after, signal) {
        if (reads++ < timeouts) await once(signal, "abort");
        signal.throwIfAborted();
        return await readAfter(after);
      },
    });
    put("a");
    await Promise.all([failure(store.get(ref("a"), "native")), clock.move(30_000)]);
    expect((await store.get(ref("a"), "native")).body).toEqual(body("a"));
    expect(inner.loads).toBe(loads);
  },
);
