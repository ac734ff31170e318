/** What real clients and other checks do is not a backend's failure, and real bugs still are. */

import { once } from "node:events";
import { Agent, createServer, get, type IncomingMessage } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { runInThisContext } from "node:vm";
import { BackendError } from "@engenho/sdk";
import { describe, expect, onTestFinished, test } from "vitest";
import { assert } from "../src/checkers/assertions.ts";
import { runSuite } from "../src/index.ts";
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

  test.each(["interval", "renewed", "refreshed"])("a short %s timer is a leak", async (kind) => {
    let timer: NodeJS.Timeout | undefined;
    const renew = (): void => void (timer = setTimeout(renew, 300));
    const report = await runOne(() => {
      if (kind === "interval") timer = setInterval(() => {}, 300);
      else if (kind === "renewed") renew();
      else timer = setTimeout(() => timer?.refresh(), 300);
    });
    clearTimeout(timer);
    expect(report.failureKind).toBe("leak");
  });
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
