/** Members that are unreachable, or that accept a connection and stay silent. */

import { promises as dns } from "node:dns";
import { once } from "node:events";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";
import { promisify } from "node:util";
import { Worker } from "node:worker_threads";
import { type sendUnaryData, Server, ServerCredentials, status } from "@grpc/grpc-js";
import { etcd, freePorts, ManualClock, serverForTests } from "@engenho/testbed";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { EtcdClient, outcomeCheckShare } from "../src/etcd/etcd-client.ts";
import { etcdError } from "../src/etcd/etcd-error.ts";
import { memberListCall, txnCall } from "../src/etcd/messages.ts";
import { createRaftBackend } from "../src/index.ts";
import { attemptMs, passFailures, pauseMs, refusal } from "./by-clock.ts";
import { failureOf, startCluster } from "./support.ts";

const server = await serverForTests(etcd);

/** The endpoint of a server that never responds. */
async function startMute(): Promise<string> {
  const sockets = new Set<Socket>();
  const mute = createServer((socket) => {
    sockets.add(socket);
    socket.on("error", () => {});
  });
  mute.listen(0, "127.0.0.1");
  await once(mute, "listening");
  onTestFinished(() => {
    mute.close();
    for (const socket of sockets) socket.destroy();
  });
  return `http://127.0.0.1:${(mute.address() as AddressInfo).port}`;
}

test.skipIf(server === undefined)(
  "a write that gets no connection goes to the next member",
  async () => {
    const cluster = await startCluster(server);
    const endpoints = [await startMute(), ...cluster.endpoints];
    const clock = new ManualClock();
    const client = new EtcdClient({ endpoints, timeoutMs: 9_000, clock });
    onTestFinished(() => client.close());
    const put = { key: Buffer.from("key"), value: [Buffer.from("value")] };
    const answer = client.callAtMostOnce(txnCall, { success: [{ put }] });
    await clock.due(attemptMs);
    await clock.move(attemptMs + pauseMs);
    expect(await answer).toMatchObject({ succeeded: true });
    expect(client.endpoint).toBe(cluster.endpoints[0]);
  },
);

/** A host name so long that it fails to resolve without asking a name server. */
const nameless = `http://${"a".repeat(64)}:2379`;

test.skipIf(server === undefined)(
  "a write for a member whose name does not resolve goes to the next one",
  async () => {
    const cluster = await startCluster(server);
    const clock = new ManualClock();
    const endpoints = [nameless, ...cluster.endpoints];
    const client = new EtcdClient({ endpoints, timeoutMs: 9_000, clock });
    onTestFinished(() => client.close());
    const put = { key: Buffer.from("key"), value: [Buffer.from("value")] };
    const answer = client.callAtMostOnce(txnCall, { success: [{ put }] });
    await passFailures(clock, 1);
    expect(await answer).toMatchObject({ succeeded: true });
    expect(client.endpoint).toBe(cluster.endpoints[0]);
  },
);

/** Makes name resolution independent of the machine's DNS setup. */
function resolveNothing(): void {
  const lookup = vi.spyOn(dns, "lookup").mockRejectedValue(new Error("no such name"));
  onTestFinished(() => lookup.mockRestore());
}

test("a member that returns at a new address is found before grpc-js's default re-resolution", async () => {
  const [port = 0] = await freePorts(1);
  const lookup = vi.spyOn(dns, "lookup");
  onTestFinished(() => lookup.mockRestore());
  const startAt = async (address: string): Promise<Server> => {
    const member = new Server();
    onTestFinished(() => member.forceShutdown());
    const answer = (_: unknown, callback: sendUnaryData<Buffer>): void =>
      callback(null, Buffer.alloc(0));
    const same = (bytes: Buffer): Buffer => bytes;
    member.register(memberListCall.path, answer, same, same, "unary");
    const credentials = ServerCredentials.createInsecure();
    await promisify(member.bindAsync.bind(member))(`${address}:${port}`, credentials);
    lookup.mockResolvedValue([{ address, family: 4 }] as never);
    return member;
  };
  const first = await startAt("127.0.0.1");
  // By default, grpc-js resolves again only after 30 s.
  const client = new EtcdClient({
    endpoints: [`http://etcd.example:${port}`],
    timeoutMs: 20_000,
  });
  onTestFinished(() => client.close());
  await client.retryingCall(memberListCall, {});
  first.forceShutdown();
  await startAt("127.0.0.2");
  expect(await client.retryingCall(memberListCall, {})).toMatchObject({ members: [] });
});

test("opening with a name that does not resolve says so", async () => {
  resolveNothing();
  const failure = await refusal({ endpoints: ["http://etcd.example:2379"] });
  expect(failure).toMatchObject({ code: "unavailable", outcome: "none", retryable: true });
  expect(failure.message).toMatch(/at http:\S+: etcd\.example:2379 does not resolve$/);
});

test("opening reports one member's error even if the timeout hits on another, silent member", async () => {
  resolveNothing();
  const endpoints = ["http://etcd.example:2379", await startMute()];
  const { message } = await refusal({ endpoints }, { timeoutMs: 1_000, failures: 1 });
  expect(message).toMatch(/: etcd\.example:2379 does not resolve$/);
});

describe.each(["callAtMostOnce", "retryingCall"] as const)(
  "a %s that times out reports",
  (verb) => {
    /** The fraction of the timeout that the call may use. */
    const share = verb === "callAtMostOnce" ? 1 - outcomeCheckShare : 1;

    function request(endpoints: readonly string[], ms: number) {
      const clock = new ManualClock();
      const client = new EtcdClient({ endpoints, timeoutMs: ms / share, clock });
      onTestFinished(() => client.close());
      const received = client[verb](txnCall, { success: [] }).catch((caught: unknown) => caught);
      return { clock, received: received.then((error) => (etcdError(error) as Error).message) };
    }

    test("a member's own error in preference to another member being unreachable", async () => {
      const [nobody = 0, port = 0] = await freePorts(2);
      const member = new Server();
      const noLeader = { code: status.UNAVAILABLE, details: "etcdserver: no leader" };
      const answer = (_: unknown, callback: sendUnaryData<Buffer>): void => callback(noLeader);
      const same = (bytes: Buffer): Buffer => bytes;
      member.register(txnCall.path, answer, same, same, "unary");
      await promisify(member.bindAsync.bind(member))(
        `127.0.0.1:${port}`,
        ServerCredentials.createInsecure(),
      );
      onTestFinished(() => member.forceShutdown());
      const endpoints = [nobody, port].map((each) => `http://127.0.0.1:${each}`);
      const { clock, received } = request([...endpoints, await startMute()], 1_000);
      await passFailures(clock, 2);
      await clock.move(1_000);
      expect(await received).toMatch(/no leader/);
    });

    test("a silent member, not an earlier failure to resolve its name", async () => {
      const endpoint = await startMute();
      const { port } = new URL(endpoint);
      const lookup = vi.spyOn(dns, "lookup");
      onTestFinished(() => lookup.mockRestore());
      lookup.mockRejectedValueOnce(new Error("not now"));
      lookup.mockResolvedValue([{ address: "127.0.0.1", family: 4 }] as never);
      const { clock, received } = request([`http://etcd.example:${port}`], 60_000);
      const stop = clock.run();
      // The time of grpc-js's next resolution is not under our control.
      await expect.poll(() => lookup.mock.calls.length).toBeGreaterThan(1);
      stop();
      await clock.move(60_000);
      expect(await received).toMatch(/the connection attempt timed out$/);
    });
  },
);

test("opening with no server listening reports the endpoint and the cause", async () => {
  const [port = 0, other = 0] = await freePorts(2);
  const endpoints = [port, other].map((each) => `http://127.0.0.1:${each}`);
  const failure = await refusal({ endpoints });
  expect(failure).toMatchObject({ code: "unavailable", outcome: "none", retryable: true });
  expect(failure.message).toContain(`can be reached at ${endpoints.join(", ")}: `);
  expect(failure.message).toMatch(/connect ECONNREFUSED 127\.0\.0\.1:\d+$/);
});

test("opening with a silent server reports the timeout in one line", async () => {
  const { message } = await refusal({ endpoints: [await startMute()] }, { timeoutMs: 500 });
  expect(message).toMatch(/can be reached at http:[^\n]*: the connection attempt timed out$/);
});

test.skipIf(server === undefined)(
  "a write waiting for a member that is removed goes to another one",
  async () => {
    const cluster = await startCluster(server);
    const clock = new ManualClock();
    onTestFinished(clock.run());
    const client = new EtcdClient({ endpoints: [await startMute()], timeoutMs: 9_000, clock });
    onTestFinished(() => client.close());
    const put = { key: Buffer.from("key"), value: [Buffer.from("value")] };
    const answer = client.callAtMostOnce(txnCall, { success: [{ put }] });
    client.setEndpoints(cluster.endpoints);
    expect(await answer).toMatchObject({ succeeded: true });
  },
);

const connecting = (): number =>
  process.getActiveResourcesInfo().filter((name) => /^(?:TCP)?ConnectWrap$/.test(name)).length;

/** The port of a server whose accept queue is full and never drained. */
async function startFull(): Promise<number> {
  const code = `
    const { parentPort } = require("node:worker_threads");
    const server = require("node:net").createServer();
    server.listen({ port: 0, host: "127.0.0.1", backlog: 1 }, () => {
      parentPort.postMessage(server.address().port);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    });`;
  const worker = new Worker(code, { eval: true });
  onTestFinished(async () => void (await worker.terminate()));
  const [port] = (await once(worker, "message")) as [number];
  const waiting = Array.from({ length: 4 }, () => connect(port, "127.0.0.1").on("error", () => {}));
  onTestFinished(() => {
    for (const socket of waiting) socket.destroy();
  });
  await expect.poll(() => waiting.filter((socket) => !socket.connecting).length).toBe(2);
  return port;
}

test("a closed handle leaves no socket that is still connecting", async () => {
  const port = await startFull();
  const others = connecting();
  expect(others).toBeGreaterThan(0);
  const options = { endpoints: [`http://127.0.0.1:${port}`], prefix: "test", timeoutMs: 500 };
  expect(await failureOf(createRaftBackend(options))).toMatchObject({ code: "unavailable" });
  await expect.poll(connecting).toBeLessThanOrEqual(others);
});
