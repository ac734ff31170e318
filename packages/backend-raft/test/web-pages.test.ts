/** What a browser gets from the ports of a member without `tls`, on each supported etcd. */

import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { etcd, newestEtcd, oldestEtcd, oldestEtcd36, serverForTests } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import type { RaftMemberOptions } from "../src/index.ts";
import { writeMember } from "../src/member/member-file.ts";
import { checkMemberOptions, dataDirectory, planMember } from "../src/member/plan-member.ts";
import { makeDirectory, openMember, planNode, planNodes, withGateway } from "./member-support.ts";
import { configMap, contentOf, gateway } from "./support.ts";

const server = await serverForTests(etcd);
const kinds = process.env["CI"] === "true" ? [oldestEtcd, oldestEtcd36, newestEtcd] : [];
const servers = [server, ...(await Promise.all(kinds.map((kind) => serverForTests(kind))))];

const allKeys = { key: btoa("\0"), range_end: btoa("\0") };

/** Sends a request as a page does whose own name resolves to this machine. */
async function fromPage(url: string, body?: object): Promise<{ status: number; text: string }> {
  const host = `page.example:${new URL(url).port}`;
  const headers = { host, origin: `http://${host}`, "content-type": "text/plain" };
  const sent = request(url, { method: body ? "POST" : "GET", headers, agent: false });
  const [response] = (await once(sent.end(JSON.stringify(body)), "response")) as [IncomingMessage];
  return { status: response.statusCode ?? 0, text: await text(response) };
}

describe.for(servers.filter((found) => found !== undefined))("on etcd $version", ({ path }) => {
  test("the client port has health and metrics for a page, but no keys", async () => {
    const node = await planNode({ etcd: path });
    const store = await openMember(node);
    await store.apply("json", configMap("private-name", "1"));
    for (const route of ["v3/kv/range", "v3/kv/deleterange", "v3beta/kv/deleterange", "v2/keys"])
      expect(await fromPage(`${node.clientUrl}/${route}`, allKeys)).toMatchObject({ status: 404 });
    for (const route of ["health", "metrics", "version", "debug/vars"]) {
      expect(await fromPage(`${node.clientUrl}/${route}`)).toEqual({
        status: 200,
        text: expect.not.stringContaining("private-name"),
      });
    }
    expect(await contentOf(store)).toEqual({ "private-name": "1" });
  });

  test("the peer port speaks only TLS, with a certificate that no browser trusts", async () => {
    const nodes = (await planNodes(2)).map((node) => ({ ...node, etcd: path }));
    const [one, two] = await Promise.all(nodes.map(openMember));
    await one?.apply("json", configMap("one", "1"));
    expect(two && (await contentOf(two))).toEqual({ one: "1" });
    const members = `${nodes[0]?.peers?.["1"]}/members`;
    await expect(fromPage(members)).rejects.toThrow(expect.anything());
    await expect(fetch(members.replace("http", "https"))).rejects.toMatchObject({
      cause: { code: "DEPTH_ZERO_SELF_SIGNED_CERT" },
    });
  });
});

test.skipIf(server === undefined)("a flag turns the JSON gateway on again", async () => {
  const node = withGateway(await planNode());
  await openMember(node);
  expect(await gateway(node.clientUrl, "kv/range", allKeys)).toHaveProperty("kvs");
});

describe("the peers' URLs", () => {
  const plain = { 1: "http://127.0.0.1:2380", 2: "http://localhost:2382" };
  const secure = { 1: "https://127.0.0.1:2380", 2: "https://localhost:2382" };
  const clientUrl = "http://127.0.0.1:2379";
  const plan = (logDir: string, options: Partial<RaftMemberOptions>) =>
    planMember(
      logDir,
      checkMemberOptions({ nodeId: 1, logDir, allowLocalUsers: true, ...options }),
    );

  function directoryWithLog(): string {
    const logDir = makeDirectory();
    mkdirSync(join(dataDirectory(logDir), "member/wal"), { recursive: true });
    return logDir;
  }

  test.for([
    { peers: plain, flags: ["--initial-cluster-state", "existing"] },
    { peers: secure, flags: ["--initial-cluster-state=existing"] },
    { peers: plain, flags: ["--listen-peer-urls=http://127.0.0.1:2390"] },
    { peers: { ...plain, 2: "http://node2.example:2380" }, insecure: true },
  ])("stay as given with %j", async (options) => {
    expect(await plan(makeDirectory(), options)).toMatchObject({ peers: options.peers, clientUrl });
  });

  test("stay as they are in an existing or restored cluster", async () => {
    const logDir = directoryWithLog();
    const record = { nodeId: "1", peers: plain, clientUrl, joined: false };
    expect(await plan(logDir, { peers: plain })).toEqual(record);
    await writeMember(logDir, record);
    expect(await plan(logDir, { peers: plain })).toEqual(record);
  });

  test("need tls if a founder writes https, or if the cluster had tls", async () => {
    await expect(plan(makeDirectory(), { peers: secure })).rejects.toThrow(TypeError);
    const logDir = directoryWithLog();
    await writeMember(logDir, { nodeId: "1", peers: secure, clientUrl, joined: true });
    await expect(plan(logDir, {})).rejects.toThrow(TypeError);
  });
});
