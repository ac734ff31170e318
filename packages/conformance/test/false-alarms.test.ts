/** What real clients and other checks do is not a backend's failure, and real bugs still are. */

import { once } from "node:events";
import { Agent, createServer, get, type IncomingMessage } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { runInThisContext } from "node:vm";
import { BackendError, encodeSnapshot, wrapBackend } from "@engenho/sdk";
import { describe, expect, onTestFinished, test } from "vitest";
import { assert } from "../src/checks/assertions.ts";
import { requirements as wholeSuite, runSuite, type Subject } from "../src/index.ts";
import { remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { renderMarkdown } from "../src/report/markdown.ts";
import { fakeBackend, fakeSubject, requirement, runAll, runOne } from "./support/fake-backend.ts";

/** A server that never ends its response to `/stream`. */
async function startServer(): Promise<{ host: string; port: number }> {
  const server = createServer({ keepAliveTimeout: 0 }, ({ url }, response) => {
    if (url === "/stream") response.write("more");
    else response.end("ok");
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return { host: "127.0.0.1", port: (server.address() as AddressInfo).port };
}

describe("leaks", () => {
  test("an agent's socket is a leak only of the check that leaves a request on it", async () => {
    const options = { ...(await startServer()), agent: new Agent({ keepAlive: true }) };
    const request = (path: string): Promise<IncomingMessage> =>
      new Promise((resolve) => get({ ...options, path }, resolve));
    const suite = [
      requirement("T-1", async () => void (await text(await request("/")))),
      requirement("T-2", async () => void (await request("/stream"))),
    ];
    const { requirements } = await runAll(suite, fakeSubject(), { concurrency: 1 });
    expect(requirements).toMatchObject([{ status: "passed" }, { failureKind: "leak" }]);
  });

  test("a socket that a library's pool lends to others is no leak", async () => {
    const address = await startServer();
    const filename = "/app/node_modules/some-pool/index.js";
    const inPool = runInThisContext("(open) => open()", { filename }) as (
      open: () => Socket,
    ) => Socket;
    let socket: Socket | undefined;
    const otherUser = setInterval(() => socket?.write("\r\n"), 20);
    const report = await runOne(() => void (socket = inPool(() => connect(address))));
    clearInterval(otherUser);
    socket?.destroy();
    expect(report.status).toBe("passed");
  });

  test("a shutdown timer, and the socket that it destroys, are no leaks", async () => {
    const address = await startServer();
    const report = await runOne(() => {
      const socket = connect(address);
      setTimeout(() => socket.destroy(), 2_000);
    });
    expect(report.status).toBe("passed");
  });

  test.concurrent.each(["interval", "renewed"])("a %s timer that ends is no leak", async (kind) => {
    // The suite counts its own timers of the same length, so the machine's speed plays no part.
    let ticks = 30;
    const renew = (): void => void (--ticks > 0 && setTimeout(renew, 50));
    const report = await runOne(() => {
      if (kind === "renewed") return renew();
      const timer = setInterval(() => --ticks > 0 || clearInterval(timer), 50);
    });
    expect(report.status).toBe("passed");
  });

  test.concurrent.each(["interval", "renewed", "refreshed"])(
    "an endless %s timer is a leak",
    async (kind) => {
      let timer: NodeJS.Timeout | undefined;
      const renew = (): void => void (timer = setTimeout(renew, 300));
      const report = await runOne(() => {
        if (kind === "interval") timer = setInterval(() => {}, 300);
        else if (kind === "renewed") renew();
        else timer = setTimeout(() => timer?.refresh(), 300);
      });
      clearTimeout(timer);
      expect(report.failureKind).toBe("leak");
    },
  );
});

test("a call that times out while another check's hook blocks the process does not fail", async () => {
  const called = Promise.withResolvers<void>();
  const blocked = Promise.withResolvers<void>();
  let blocks = 0;
  const snapshot = async (): Promise<Uint8Array> => {
    const before = blocks;
    called.resolve();
    await blocked.promise;
    if (blocks > before) throw new BackendError("timeout", "no reply within 500 ms");
    return new Uint8Array();
  };
  const subject = fakeSubject({
    open: async () => fakeBackend({ snapshot }),
    compact: async () => {
      await called.promise;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_000);
      blocks++;
      blocked.resolve();
    },
  });
  const suite = [
    requirement("T-1", async ({ backend }) => void (await backend.snapshot())),
    requirement("T-2", (context) => context.compact?.()),
  ];
  const { requirements } = await runAll(suite, subject);
  expect(requirements[0]).toMatchObject({
    status: "passed",
    notes: [expect.stringContaining("blocked the process")],
  });
});

test("the only check of a run is also repeated if the process was blocked", async () => {
  let calls = 0;
  const snapshot = async (): Promise<Uint8Array> => {
    if (calls++ > 0) return new Uint8Array();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_000);
    throw new BackendError("timeout", "no reply within 500 ms");
  };
  const subject = fakeSubject({ open: async () => fakeBackend({ snapshot }) });
  const report = await runOne(async ({ backend }) => void (await backend.snapshot()), subject);
  expect(report.status).toBe("passed");
});

test.each([
  ["a timeout while the whole server stalls is not", 1, "hangs", "passed"],
  ["a stall that recurs alone is inconclusive, and not", Infinity, "hangs", "skipped"],
  ["a wrong answer before such a stall is", 1, "is wrong", "failed"],
  ["a leak before such a stall is", 1, "leaks", "failed"],
])("%s a failure", async (_, stalls, check, status) => {
  const never = new Promise<void>(() => {});
  let timer: NodeJS.Timeout | undefined;
  onTestFinished(() => clearInterval(timer));
  let attempts = 0;
  let isStalled = false;
  const subject = fakeSubject({ cleanup: async () => (isStalled ? never : undefined) });
  const stalling = requirement("T-2", async () => {
    isStalled = attempts++ < stalls;
    if (!isStalled) return;
    assert(check !== "is wrong", "a wrong answer");
    if (check === "leaks") timer = setInterval(() => {}, 60_000);
    else await never;
  });
  const options = { concurrency: 1, timeoutMs: 300, measureSlowness: () => undefined };
  const { requirements } = await runAll([requirement("T-1", () => {}), stalling], subject, options);
  expect(requirements[1]?.status).toBe(status);
});

describe.concurrent("under network faults", () => {
  async function resultOf(id: string, subject: Subject, thoroughSeconds?: number) {
    const options = { ids: [id], full: false, timeoutMs: 8_000, thoroughSeconds };
    const report = await runAll(wholeSuite, subject, {
      ...options,
      measureSlowness: () => undefined,
    });
    return report.requirements[0];
  }

  test("a client's back-off may grow with every fault", async () => {
    const subject = remoteSubject({ hasEndpoint: true }, (inner) => {
      let backOffMs = 10;
      let backOff: Promise<unknown> | undefined;
      return {
        async commit(transaction) {
          await backOff;
          return await inner.commit(transaction).catch((error: unknown) => {
            backOff = sleep((backOffMs *= 2));
            throw error;
          });
        },
      };
    });
    expect(await resultOf("CORE-121", subject)).toMatchObject({
      status: "passed",
      notes: expect.arrayContaining([expect.stringContaining("recovery had become slow")]),
    });
  });

  test("a store may be locked for a moment while it is opened or removed", async () => {
    const inner = remoteSubject({ hasEndpoint: true });
    const relayed = new Set<string>();
    const refused = new Set<string>();
    const refuseOnce = (what: string): void => {
      if (refused.has(what)) return;
      refused.add(what);
      throw new BackendError("locked", "another transaction has the table");
    };
    const subject: Subject = {
      ...inner,
      get endpoint() {
        return inner.endpoint;
      },
      async open(context) {
        if (context.endpoint !== undefined) {
          refuseOnce("open");
          relayed.add(context.directory);
        }
        return await inner.open(context);
      },
      async cleanup(context) {
        if (relayed.has(context.directory)) refuseOnce("cleanup");
        await inner.cleanup?.(context);
      },
    };
    expect(await resultOf("CONC-014", subject, 1)).toMatchObject({ status: "passed" });
    expect(refused).toEqual(new Set(["open", "cleanup"]));
  });

  test("a handle that the suite holds back may hold a lock that others wait for", async () => {
    let waits = 0;
    const holders = new Map<string, () => Promise<unknown>>();
    const subject = remoteSubject({ hasEndpoint: true }, (inner, { store }) => {
      // The first handle releases its lock only after a round trip of its own.
      if (!holders.has(store)) holders.set(store, () => inner.readPosition().catch(() => {}));
      let hasWaited = false;
      return {
        async commit(transaction) {
          if (!hasWaited && transaction.puts[0]?.ref.name.startsWith("missed") === true) {
            hasWaited = true;
            waits++;
            await holders.get(store)?.();
          }
          return await inner.commit(transaction);
        },
      };
    });
    expect(await resultOf("EXT-020", subject, 1)).toMatchObject({ status: "passed" });
    expect(waits).toBeGreaterThan(0);
  });

  test("a restart that takes too long is inconclusive", async () => {
    const subject = { ...remoteSubject(), restart: () => new Promise<void>(() => {}) };
    expect(await resultOf("CORE-122", subject)).toMatchObject({
      notJudged: true,
      message: expect.stringContaining("raise --timeout"),
    });
  });
});

test("a failure that passes alone still counts, and its command repeats the whole run", async () => {
  let sharedKey = "";
  const writing = (id: string) =>
    requirement(id, async () => {
      sharedKey = id;
      await sleep(1);
      assert(sharedKey === id, "the key was overwritten");
    });
  const suite = [writing("T-1"), writing("T-2"), requirement("T-3", () => assert(false, "a bug"))];
  const report = await runSuite([fakeSubject()], suite, { filter: "T-", full: false });
  const subjects = report.subjects.map((each) => ({ ...each, module: "s.ts" }));
  expect(subjects[0]?.requirements.map(({ status, passedAlone }) => [status, passedAlone])).toEqual(
    [
      ["failed", true],
      ["passed", undefined],
      ["failed", undefined],
    ],
  );
  const page = renderMarkdown({ ...report, subjects, command: "conformance" });
  expect(page).toContain("a race, or interference between stores");
  expect(page).toContain("`conformance s.ts --filter T- --workers 1 --seed 1`");
});

test.each([
  ["unknown", "passed"],
  ["none", "failed"],
] as const)(
  "a restore that close cuts short with the outcome %s has %s",
  async (outcome, status) => {
    const remote = remoteSubject();
    const open: Subject["open"] = async (context) => {
      const inner = await remote.open(context);
      return wrapBackend(inner, {
        // Like a restore that is not atomic, and has got only as far as emptying the store.
        async restore() {
          await inner.restore(encodeSnapshot([]));
          throw new BackendError("closed", "close has reached its time limit", { outcome });
        },
      });
    };
    const report = await runAll(wholeSuite, { ...remote, open }, { filter: "CORE-006" });
    expect(report.requirements).toMatchObject([{ status }]);
  },
);
