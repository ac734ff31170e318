/** An etcd member run by the store's own process. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { etcd, serverForTests } from "@engenho/testbed";
import { describe, expect, onTestFinished, test } from "vitest";
import { createRaftBackend, type RaftMemberOptions } from "../src/index.ts";
import {
  expectGone,
  isThere,
  makeDirectory,
  openMember,
  pidOf,
  planNode,
  planNodes,
  refusalOf,
  withGateway,
  writeProgram,
} from "./member-support.ts";
import { configMap, contentOf, failureOf, follow, gateway, valueOf } from "./support.ts";

const server = await serverForTests(etcd);
const childFile = fileURLToPath(new URL("./member-child.ts", import.meta.url));

/** A process that runs a member, and the process id of its etcd. */
async function startChild(options: RaftMemberOptions) {
  const child = spawn(process.execPath, [childFile, JSON.stringify(options)], {
    stdio: ["ignore", "pipe", "inherit"],
    detached: true,
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  const [line] = (await once(createInterface({ input: child.stdout }), "line")) as [string];
  return { child, pid: Number(line) };
}

describe.skipIf(server === undefined)("a node", () => {
  test("creates its cluster from peers, and restarts without them", async () => {
    const node = await planNode();
    const first = await openMember(node);
    await first.apply("json", configMap("one", "1"));
    const pid = pidOf(first);
    expect(isThere(pid)).toBe(true);
    await first.close();
    expect(isThere(pid)).toBe(false);
    expect(first.member.status()).toMatchObject({ state: "stopped", pid: null, restarts: 0 });
    const { peers, clientUrl, ...later } = node;
    const second = await openMember(later);
    expect(await contentOf(second)).toEqual({ one: "1" });
    expect(second.diagnostics()).toMatchObject({
      member: { nodeId: "1", clientUrl, state: "running", pid: pidOf(second) },
    });
    await second.close();
    const moved = { ...peers, 2: "http://127.0.0.1:1" };
    expect(await contentOf(await openMember({ ...later, peers: moved }))).toEqual({ one: "1" });
  });

  test("shares one store with its peers, and keeps working when one of three is gone", async () => {
    const nodes = await planNodes(3);
    const stores = await Promise.all(nodes.map(openMember));
    const [one, two, three] = stores;
    if (one === undefined || two === undefined || three === undefined) throw new Error("three");
    const { state } = follow(await two.watch("ConfigMap", undefined, "json"));
    await one.apply("json", configMap("a", "1"));
    await expect.poll(() => Object.fromEntries(state.content)).toEqual({ a: "1" });
    await three.close();
    await two.apply("json", configMap("b", "2"));
    expect(await contentOf(one)).toEqual({ a: "1", b: "2" });
  });

  test("whose etcd is killed restarts it and loses nothing", async () => {
    const store = await openMember(await planNode());
    await store.apply("json", configMap("one", "1"));
    const { state } = follow(await store.watch("ConfigMap", undefined, "json"));
    const pid = pidOf(store);
    process.kill(pid, "SIGKILL");
    await expect.poll(() => store.member.status().restarts).toBe(1);
    await store.apply("json", configMap("two", "2"));
    expect(await contentOf(store)).toEqual({ one: "1", two: "2" });
    await expect.poll(() => Object.fromEntries(state.content)).toEqual({ one: "1", two: "2" });
    expect(state.resets).toBe(0);
    expect(pidOf(store)).not.toBe(pid);
    expect(store.member.status().lastEnd).toBe("SIGKILL");
  });

  test("whose etcd keeps exiting is unavailable with the reason, until etcd recovers", async () => {
    const directory = makeDirectory();
    const program = join(directory, "etcd");
    writeProgram(program, `exec ${server?.path} "$@"`);
    const store = await openMember(await planNode({ etcd: program, timeoutMs: 1_500 }));
    await store.apply("json", configMap("one", "1"));
    writeProgram(`${program}.new`, `echo 'panic: out of luck' >&2; exit 7`);
    renameSync(`${program}.new`, program);
    process.kill(pidOf(store), "SIGKILL");
    await expect.poll(() => store.member.status().restarts).toBe(4);
    const failure = await failureOf(store.apply("json", configMap("two", "2")));
    expect(failure).toMatchObject({ code: "unavailable", retryable: true });
    const { logFile } = store.member.status();
    expect(failure.message).toContain("times in a row (exit code 7: panic: out of luck)");
    expect(failure.message).toContain(logFile);
    expect(await store.member.logTail()).toContain("panic: out of luck");
    writeProgram(`${program}.new`, `exec ${server?.path} "$@"`);
    renameSync(`${program}.new`, program);
    await expect.poll(() => valueOf(store, "one").catch(() => "")).toBe("1");
  });

  test("whose etcd stays down uses the other members until it is back", async () => {
    const [first, ...others] = await planNodes(3);
    if (first === undefined) throw new Error("three");
    const program = join(makeDirectory(), "etcd");
    writeProgram(program, `exec ${server?.path} "$@"`);
    const [store] = await Promise.all([
      openMember({ ...first, etcd: program }),
      ...others.map(openMember),
    ]);
    const endpoints = [first, ...others].map(({ clientUrl }) => clientUrl).toSorted();
    const known = (): unknown => (store.diagnostics()["endpoints"] as string[]).toSorted();
    await expect.poll(known).toEqual(endpoints);
    writeProgram(`${program}.new`, "exit 7");
    renameSync(`${program}.new`, program);
    process.kill(pidOf(store), "SIGKILL");
    await expect.poll(() => store.member.status().lastEnd).toMatch(/code 7/);
    await expect
      .poll(() => store.apply("json", configMap("one", "1")).catch(() => undefined))
      .toBeDefined();
    expect(await contentOf(store)).toEqual({ one: "1" });
    const asked = (): unknown => store.diagnostics()["endpoint"];
    expect(asked()).not.toBe(first.clientUrl);
    // The store switches back to its own member once that has recovered.
    writeProgram(`${program}.new`, `exec ${server?.path} "$@"`);
    renameSync(`${program}.new`, program);
    await expect.poll(asked).toBe(first.clientUrl);
  });

  test.for(["https", "http"])(
    "that is lost is replaced by one with an %s peer URL",
    async (scheme) => {
      const [first, second, lost] = (await planNodes(3)).map(withGateway);
      if (!first || !second || !lost) throw new Error("three");
      const [store, , gone] = await Promise.all([first, second, lost].map(openMember));
      await store?.apply("json", configMap("one", "1"));
      await gone?.close();
      const call = (path: string, body: object) =>
        gateway(first.clientUrl, `cluster/${path}`, body);
      const { members } = (await call("member/list", {})) as {
        readonly members: readonly {
          readonly name: string;
          readonly ID: string;
          readonly peerURLs: readonly [string];
        }[];
      };
      const ID = members.find(({ name }) => name === "3")?.ID;
      // etcd refuses while it counts the member as active, or has been connected to the others for
      // less than 5 s.
      await expect.poll(() => call("member/remove", { ID }).catch(() => undefined)).toBeDefined();
      const [fourth] = await planNodes(1);
      const peerUrl = fourth?.peers?.["1"]?.replace("http", scheme) ?? "";
      // etcd refuses to add a member until all existing ones are connected.
      await expect
        .poll(() => call("member/add", { peerURLs: [peerUrl] }).catch(() => undefined))
        .toBeDefined();
      // These are the peers that `etcdctl member add` prints.
      const others = Object.fromEntries(
        members.filter(({ name }) => name !== "3").map(({ name, peerURLs }) => [name, peerURLs[0]]),
      );
      const replaced = await openMember({
        ...lost,
        nodeId: 4,
        peers: { ...others, 4: peerUrl },
        clientUrl: fourth?.clientUrl ?? "",
        logDir: join(makeDirectory(), "node-4"),
        flags: [...(lost.flags ?? []), "--initial-cluster-state=existing"],
      });
      expect(await contentOf(replaced)).toEqual({ one: "1" });
      const known = (): unknown => store?.diagnostics()["endpoints"];
      await expect.poll(known).toContain(fourth?.clientUrl);
      const urls = [first, second, fourth].map((node) => node?.clientUrl);
      expect(new Set(known() as readonly string[])).toEqual(new Set(urls));
    },
  );

  test("is started with compaction enabled, and with the user's flags after ours", async () => {
    const flags = ["--quota-backend-bytes=3000000000", "--auto-compaction-retention=2h"];
    const starts = async (options: object): Promise<Readonly<Record<string, unknown>>> => {
      const store = await openMember(await planNode(options));
      const lines = (await store.member.logTail()).map((line) => JSON.parse(line));
      return lines.find(({ msg }) => msg === "starting an etcd server");
    };
    expect(await starts({})).toMatchObject({ "auto-compaction-retention": "1h0m0s" });
    expect(await starts({ flags })).toMatchObject({
      "auto-compaction-retention": "2h0m0s",
      "quota-backend-bytes": 3_000_000_000,
    });
  });

  test("that cannot start reports why and leaves no process", async () => {
    const node = await planNode();
    const { port } = new URL(node.clientUrl);
    const taken = createServer((socket) => socket.resume()).listen(Number(port), "127.0.0.1");
    onTestFinished(() => void taken.close());
    await once(taken, "listening");
    const failure = await refusalOf(node);
    expect(failure).toMatchObject({ code: "unavailable", verb: "open", backend: "etcd-raft" });
    expect(failure.message).toContain("address already in use");
    expect(failure.message).toContain(join(node.logDir, "etcd.log"));
    taken.close();
    await once(taken, "close");
    const store = await openMember(node); // The directory is free again.
    expect(await contentOf(store)).toEqual({});
  });

  test("without its peers reports the missing quorum at the timeout", async () => {
    const [node] = await planNodes(3);
    if (node === undefined) throw new Error("three");
    const failure = await refusalOf({ ...node, startTimeoutMs: 1_000 });
    expect(failure).toMatchObject({ code: "unavailable", outcome: "none" });
    expect(failure.message).toMatch(/node 1 has not joined a quorum .*etcd\.log$/);
    for (const id of ["2", "3"])
      expect(failure.message).toContain(
        `peer ${id} (${node.peers?.[id]?.replace("http", "https")})`,
      );
    expect(failure.message).not.toContain("ECONNREFUSED");
  });

  test.each([
    ["--no-such-flag=1", "flag provided but not defined: -no-such-flag"],
    ["--quota-backend-bytes=much", 'invalid value "much" for flag -quota-backend-bytes'],
    ["--election-timeout=1", "failed to verify flags: --election-timeout"],
  ])("fails without retryable for %s", async (flag, words) => {
    const failure = await refusalOf(await planNode({ flags: [flag] }));
    expect(failure).toMatchObject({ code: "unavailable", outcome: "none", retryable: false });
    expect(failure.message).toContain("check `flags`");
    expect(failure.message).toContain(words);
    expect(failure.message).not.toContain("ECONNREFUSED");
  });

  test("that was removed from its cluster reports that, with advice", async () => {
    const [first, second, removed] = (await planNodes(3)).map(withGateway);
    if (!first || !second || !removed) throw new Error("three");
    const [, , gone] = await Promise.all([first, second, removed].map(openMember));
    await gone?.close();
    const call = (path: string, body: object) => gateway(first.clientUrl, `cluster/${path}`, body);
    const { members } = (await call("member/list", {})) as {
      readonly members: readonly { readonly name: string; readonly ID: string }[];
    };
    const ID = members.find(({ name }) => name === "3")?.ID;
    // etcd refuses while it counts the member as active, or has been connected to the others for
    // less than 5 s.
    await expect.poll(() => call("member/remove", { ID }).catch(() => undefined)).toBeDefined();
    const failure = await refusalOf(removed);
    expect(failure).toMatchObject({ code: "unavailable", outcome: "none", retryable: false });
    expect(failure.message).toContain("the member has been permanently removed from the cluster");
    expect(failure.message).toContain("etcdctl member add");
  });

  test("whose first start had a wrong peer reports a conflict, and starts once its data is removed", async () => {
    const [first, ...others] = await planNodes(3);
    if (first === undefined) throw new Error("three");
    const wrong = { ...first.peers, 3: "http://127.0.0.1:1" };
    await refusalOf({ ...first, peers: wrong, startTimeoutMs: 4_000 });
    const failure = await refusalOf(first);
    expect(failure).toMatchObject({ code: "conflict", outcome: "none", retryable: false });
    const data = join(first.logDir, "etcd");
    for (const part of [data, "3: http://127.0.0.1:1 ", `3: ${first.peers?.["3"]} `])
      expect(failure.message).toContain(part);
    expect(existsSync(join(data, "member/wal"))).toBe(true);
    // Without `peers`, it uses the stored ones.
    const { peers: _, ...later } = first;
    expect(await refusalOf({ ...later, startTimeoutMs: 1_000 })).toMatchObject({
      code: "unavailable",
    });
    rmSync(data, { recursive: true });
    const [store] = await Promise.all([first, ...others].map(openMember));
    expect(store && (await contentOf(store))).toEqual({});
  });

  test("that never reached its peers cannot drop them to become a single-node cluster", async () => {
    const [node] = await planNodes(2);
    if (node === undefined) throw new Error("two");
    await refusalOf({ ...node, startTimeoutMs: 4_000 });
    const alone = { 1: node.peers?.["1"] ?? "" };
    expect(await refusalOf({ ...node, peers: alone })).toMatchObject({ code: "conflict" });
  });

  test.each(["SIGKILL", "SIGTERM", "SIGINT"] as const)(
    "whose process ends by %s stops its etcd, and can restart",
    async (signal) => {
      const node = await planNode();
      const { child, pid } = await startChild(node);
      const ended = once(child, "exit");
      child.kill(signal);
      await ended;
      // The old etcd may still be exiting. The new one waits for it or is restarted.
      const store = await openMember(node);
      expect(await contentOf(store)).toEqual({});
      await expectGone(pid);
    },
  );

  test("stops its etcd when its whole process group is killed", async () => {
    const { child, pid } = await startChild(await planNode());
    process.kill(-(child.pid ?? 0), "SIGKILL");
    await expectGone(pid);
  });

  test("kills a stalled etcd on close", async () => {
    const store = await openMember(await planNode());
    const pid = pidOf(store);
    process.kill(pid, "SIGSTOP");
    await store.close();
    await expectGone(pid);
  });

  test("locks its directory", async () => {
    const node = await planNode();
    const { child, pid } = await startChild(node);
    expect(await refusalOf(node)).toMatchObject({ code: "locked", verb: "open" });
    child.kill("SIGKILL");
    await expectGone(pid);
    const store = await openMember(node);
    expect(await refusalOf(node)).toMatchObject({ code: "locked" });
    await store.apply("json", configMap("one", "1"));
    expect(await contentOf(store)).toEqual({ one: "1" });
  });

  test("refuses another node's directory, and one that has lost its Raft log", async () => {
    const node = await planNode();
    await (await openMember(node)).close();
    const other = { ...node, nodeId: 2, peers: { 2: node.clientUrl } };
    expect(await refusalOf(other)).toMatchObject({ code: "conflict" });
    rmSync(join(node.logDir, "etcd"), { recursive: true });
    const failure = await refusalOf(node);
    expect(failure).toMatchObject({ code: "corrupt" });
    expect(failure.message).toContain("add it again");
  });

  test("creates its log directory with mode 0700", async () => {
    const node = await planNode();
    await openMember(node);
    expect(statSync(node.logDir).mode & 0o777).toBe(0o700);
  });

  test("keeps its files private inside an existing world-readable log directory", async () => {
    const umask = process.umask(0);
    onTestFinished(() => void process.umask(umask));
    const node = await planNode();
    mkdirSync(node.logDir, { mode: 0o755 });
    await openMember(node);
    const paths = readdirSync(node.logDir, { recursive: true, encoding: "utf8" });
    expect(paths).toEqual(expect.arrayContaining(["_lock", "member.json", "etcd.log", "etcd"]));
    for (const path of paths) expect(statSync(join(node.logDir, path)).mode & 0o077, path).toBe(0);
    expect(statSync(node.logDir).mode & 0o777).toBe(0o755);
  });

  test("whose supervisor is killed does not run two etcd processes", async () => {
    const store = await openMember(await planNode());
    const pid = pidOf(store);
    const [, supervisor] =
      /^PPid:\t(\d+)$/m.exec(readFileSync(`/proc/${pid}/status`, "utf8")) ?? [];
    process.kill(Number(supervisor), "SIGKILL");
    await expectGone(pid);
    await expect.poll(() => store.member.status().restarts).toBeGreaterThan(0);
    await store.apply("json", configMap("one", "1"));
    expect(await contentOf(store)).toEqual({ one: "1" });
  });

  test("starts with a user that may write only the store's keys", async () => {
    const node = await planNode();
    const first = await openMember(withGateway(node));
    const call = (path: string, body: object) => gateway(node.clientUrl, `auth/${path}`, body);
    await call("user/add", { name: "root", password: "secret-word" });
    await call("user/grant", { user: "root", role: "root" });
    await call("role/add", { name: "writer" });
    const perm = { key: btoa("engenho/:"), range_end: btoa("engenho/;"), permType: "READWRITE" };
    await call("role/grant", { name: "writer", perm });
    await call("user/add", { name: "someone", password: "other-word" });
    await call("user/grant", { user: "someone", role: "writer" });
    await call("enable", {});
    await first.close();
    const auth = { username: "someone", password: "other-word" };
    const store = await openMember({ ...node, auth });
    await store.apply("json", configMap("one", "1"));
    expect(await contentOf(store)).toEqual({ one: "1" });
    await store.close();
    const wrong = { username: "someone", password: "wrong-word" };
    const failure = await refusalOf({ ...node, auth: wrong });
    expect(failure).toMatchObject({ code: "permission_denied" });
    expect(failure.message).not.toContain("-word");
    expect(await refusalOf(node)).toMatchObject({ code: "permission_denied" });
  });

  test("does not pass ETCD_ variables to etcd", async () => {
    process.env["ETCD_INITIAL_CLUSTER_STATE"] = "nonsense";
    onTestFinished(() => void delete process.env["ETCD_INITIAL_CLUSTER_STATE"]);
    expect(await contentOf(await openMember(await planNode()))).toEqual({});
  });
});

describe("before anything starts", () => {
  const loopback = { nodeId: 1, peers: { 1: "http://127.0.0.1:2380" }, allowLocalUsers: true };
  /** Options with a directory that does not exist. */
  const optionsOf = (options: object): RaftMemberOptions => ({
    ...loopback,
    logDir: join(makeDirectory(), "logs"),
    ...options,
  });

  test.each([
    [
      { peers: { 1: "http://127.0.0.1:2380", 2: "http://10.0.0.2:2380" } },
      "(http://10.0.0.2:2380) uses http on a non-loopback",
    ],
    [{ peers: { 1: "http://node1.example:2380" } }, "insecure: true"],
    [{ clientUrl: "http://0.0.0.0:2379" }, "insecure: true"],
    [{ peers: { 1: "http://127.0.0.1.example:2380" } }, "insecure: true"],
    [{ peers: { 1: "http://node1.example:2380" }, insecure: "false" }, "insecure: true"],
    [{ allowLocalUsers: undefined }, "every user of this machine"],
    [{ allowLocalUsers: "false" }, "every user of this machine"],
    // A restart has its URLs in the directory, and a login does not guard the peer port.
    [{ allowLocalUsers: false, peers: undefined }, "every user of this machine"],
    [{ allowLocalUsers: false, auth: { username: "a", password: "b" } }, "every user"],
    [{ peers: { 1: "https://10.0.0.1:2380" } }, "requires the `tls` option"],
    [{ tls: {} }, "must use https"],
    [{ peers: { 1: "https://[::1]:2" }, tls: { ca: "", cert: "", key: "" } }, "in PEM"],
    [{ peers: { 2: "http://127.0.0.1:2380" } }, "must include this node"],
    [{ peers: { 1: "127.0.0.1:2380" } }, "https://host:2380, not '127.0.0.1:2380'"],
    [{ peers: { 1: "http://127.0.0.1" } }, "must look like"],
    [{ nodeId: "a/b" }, "\"-\", not 'a/b'"],
    [{ nodeId: undefined }, "nodeId"],
    [{ logDir: undefined }, "logDir"],
    [{ startTimeoutMs: 0 }, "startTimeoutMs"],
    [{ endpoints: ["http://127.0.0.1:2379"] }, "not both"],
  ])("%j is refused", async (options, words) => {
    // Without a program, a wrong acceptance neither listens on these hosts nor calls them.
    const asked = optionsOf({ ...options, etcd: join(makeDirectory(), "missing") });
    await expect(createRaftBackend(asked)).rejects.toThrow(TypeError);
    await expect(createRaftBackend(asked)).rejects.toThrow(words);
    expect(existsSync(asked.logDir ?? "")).toBe(false);
  });

  test("the first start requires peers", async ({ skip }) => {
    skip(server === undefined, "there is not etcd");
    const { peers: _, ...node } = await planNode();
    await expect(createRaftBackend(node)).rejects.toThrow("peers is required");
  });

  test("a missing etcd is unavailable, with installation advice", async () => {
    const failure = await refusalOf(optionsOf({ etcd: "/no/such/etcd" }));
    expect(failure).toMatchObject({ code: "unavailable", outcome: "none", retryable: false });
    expect(failure.message).toContain("https://etcd.io/docs/latest/install/");
    const other = await refusalOf(optionsOf({ etcd: "/bin/echo" }));
    expect(other.message).toContain("/bin/echo is not etcd");
  });

  test("an old etcd is unsupported unless minimumVersion allows it", async () => {
    const program = writeProgram(join(makeDirectory(), "etcd"), "echo etcd Version: 3.5.12");
    const options = optionsOf({ etcd: program });
    const failure = await refusalOf(options);
    expect(failure).toMatchObject({ code: "unsupported", retryable: false });
    expect(failure.message).toContain("3.5.12, older than 3.5.13");
    expect(existsSync(options.logDir)).toBe(false);
    // The fake prints its version and exits. That it was started shows that the version was
    // accepted.
    const asked = await refusalOf({ ...options, minimumVersion: "3.5" });
    expect(asked).toMatchObject({ code: "unavailable" });
    expect(readFileSync(join(options.logDir, "etcd.log"), "utf8")).toContain("3.5.12");
  });

  test("an unusable log directory is reported", async () => {
    const file = join(makeDirectory(), "file");
    const program = writeProgram(file, "echo etcd Version: 3.6.0");
    const failure = await refusalOf(optionsOf({ logDir: join(file, "logs"), etcd: program }));
    expect(failure).toMatchObject({ code: "unavailable", retryable: false });
    expect(failure.message).toContain("cannot use the log directory");
  });

  test("an invalid member.json is corrupt", async () => {
    const directory = makeDirectory();
    const program = writeProgram(join(directory, "etcd"), "echo etcd Version: 3.6.0");
    mkdirSync(join(directory, "logs"));
    writeProgram(join(directory, "logs/member.json"), "");
    const failure = await refusalOf(optionsOf({ logDir: join(directory, "logs"), etcd: program }));
    expect(failure).toMatchObject({ code: "corrupt" });
  });
});
