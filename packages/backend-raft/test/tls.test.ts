/** TLS between members, and between them and clients: real certificates, good and bad. */

import { execSync, spawnSync } from "node:child_process";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { etcd, serverForTests } from "@engenho/testbed";
import type { BackendError } from "@engenho/sdk";
import { describe, expect, onTestFinished, test } from "vitest";
import { createRaftBackend, type RaftBackendOptions } from "../src/index.ts";
import { refusal } from "./by-clock.ts";
import { makeAuthority } from "./certificates.ts";
import { makeDirectory, openMember, planNode, planNodes, refusalOf } from "./member-support.ts";
import { configMap, contentOf, patientMs } from "./support.ts";

const server = await serverForTests(etcd);
const hasOpenssl = spawnSync("openssl", ["version"]).status === 0;
const problem = "SKIPPED TLS: certificates are made by openssl, which is not there";
if (!hasOpenssl && process.env["CI"] === "true") throw new Error(problem);
if (!hasOpenssl) console.warn(problem);
const canRun = server !== undefined && hasOpenssl;
const loopback = "IP:127.0.0.1,DNS:localhost";

/** A single-node cluster and the TLS settings for its clients. */
async function openNode() {
  const tls = makeAuthority()(loopback);
  const [node] = await planNodes(1, "https");
  if (node === undefined) throw new Error("there is one");
  await openMember({ ...node, tls });
  return { node, tls };
}

/** Opens a client store on a node's etcd. */
async function openClient(endpoint: string, tls: NonNullable<RaftBackendOptions["tls"]>) {
  const options = { endpoints: [endpoint], prefix: "engenho", timeoutMs: patientMs };
  const store = await createRaftBackend({ ...options, tls });
  onTestFinished(() => store.close());
  return store;
}

describe.skipIf(!canRun)("with TLS", () => {
  test("three members form a cluster and accept outside clients with a certificate", async () => {
    const authority = makeAuthority();
    const nodes = await planNodes(3, "https");
    const stores = await Promise.all(
      nodes.map((node) => openMember({ ...node, tls: authority(loopback) })),
    );
    await stores[0]?.apply("json", configMap("one", "1"));
    const contents = await Promise.all(stores.map(contentOf));
    expect(contents).toEqual([{ one: "1" }, { one: "1" }, { one: "1" }]);
    const client = await openClient(nodes[1]?.clientUrl ?? "", authority(loopback));
    expect(await contentOf(client)).toEqual({ one: "1" });
  });

  test("the manual's one certificate serves all nodes of a machine, and keeps others out", async () => {
    const page = readFileSync(new URL("../../../docs/backends/etcd.md", import.meta.url), "utf8");
    const cwd = makeDirectory();
    execSync(/^openssl [^`]+/m.exec(page)?.[0] ?? "false", { cwd, stdio: "pipe" });
    const cert = readFileSync(join(cwd, "cert.pem"));
    const tls = { ca: cert, cert, key: readFileSync(join(cwd, "key.pem")) };
    expect(statSync(join(cwd, "key.pem")).mode & 0o077).toBe(0);
    const nodes = await planNodes(2, "https");
    const stores = await Promise.all(nodes.map((node) => openMember({ ...node, tls })));
    await stores[0]?.apply("json", configMap("one", "1"));
    expect(await Promise.all(stores.map(contentOf))).toEqual([{ one: "1" }, { one: "1" }]);
    const endpoints = [nodes[0]?.clientUrl ?? ""];
    const withoutKey = await refusal({ endpoints, tls: { ca: cert } });
    expect(withoutKey).toMatchObject({ code: "permission_denied" });
  });

  test("a node does not use the plain URL that a member offers as well", async () => {
    const authority = makeAuthority();
    const [first, second] = await planNodes(2, "https");
    if (first === undefined || second === undefined) throw new Error("there are two");
    const urls = `${second.clientUrl},${(await planNode()).clientUrl}`;
    const flags = [`--listen-client-urls=${urls}`, `--advertise-client-urls=${urls}`];
    const [store] = await Promise.all([
      openMember({ ...first, tls: authority(loopback) }),
      openMember({
        ...second,
        tls: authority(loopback),
        flags: [...(second.flags ?? []), ...flags],
      }),
    ]);
    const endpoints = (): unknown => store.diagnostics()["endpoints"];
    await expect.poll(endpoints).toContain(second.clientUrl);
    expect(endpoints()).toEqual([first.clientUrl, second.clientUrl]);
  });

  test("a client with another authority reports that the member is not trusted", async () => {
    const { node, tls } = await openNode();
    const { ca } = makeAuthority()(loopback);
    const { ca: _, ...own } = tls;
    const endpoints = [node.clientUrl];
    for (const other of [{ ...tls, ca }, own]) {
      // The timeout may hit during a second attempt, but the TLS error must be the one reported.
      const failure = await refusal({ endpoints, tls: other }, { timeoutMs: 100, failures: 1 });
      expect(failure).toMatchObject({ code: "unavailable", verb: "open", retryable: false });
      expect(failure.message).toContain("not trusted or not valid for this host");
    }
  });

  test("a client with no certificate or an untrusted one is refused", async () => {
    const { node, tls } = await openNode();
    const stranger = makeAuthority()(loopback);
    for (const other of [{ ca: tls.ca }, { ...stranger, ca: tls.ca }]) {
      const failure = await refusal({ endpoints: [node.clientUrl], tls: other });
      expect(failure).toMatchObject({ code: "permission_denied", retryable: false });
      expect(failure.message).toContain("`tls.cert` and `tls.key`");
    }
  });

  test("a client without TLS cannot connect", async () => {
    const { node } = await openNode();
    const plain = node.clientUrl.replace("https", "http");
    expect(await refusal({ endpoints: [plain] })).toMatchObject({ code: "unavailable" });
  });

  test("a certificate for another host is refused at once by the node itself", async () => {
    const [node] = await planNodes(1, "https");
    if (node === undefined) throw new Error("there is one");
    const failure = await refusalOf({ ...node, tls: makeAuthority()("DNS:elsewhere.example") });
    expect(failure).toMatchObject({ code: "unavailable", retryable: false });
    expect(failure.message).toContain("for this host");
  });

  test("a member with another authority does not join the cluster", async () => {
    const [patient, hasty] = await planNodes(2, "https");
    if (patient === undefined || hasty === undefined) throw new Error("there are two");
    const refused = (node: typeof patient, startTimeoutMs: number): Promise<BackendError> =>
      refusalOf({ ...node, tls: makeAuthority()(loopback), startTimeoutMs });
    const failures = await Promise.all([refused(hasty, 6_000), refused(patient, 9_000)]);
    for (const failure of failures) {
      expect(failure).toMatchObject({ code: "unavailable", verb: "open" });
      expect(failure.message).toContain("has not joined a quorum");
    }
    // The other node may report on close that this one is gone.
    expect(failures[0]?.message).toContain("certificate");
  });

  test("an invalid certificate is a TypeError, for clients and nodes", async () => {
    const { key } = makeAuthority()(loopback);
    const tls = { ...makeAuthority()(loopback), key };
    const [node] = await planNodes(1, "https");
    if (node === undefined) throw new Error("there is one");
    await expect(openClient("https://127.0.0.1:1", tls)).rejects.toThrow(/^tls must be/);
    await expect(openMember({ ...node, tls })).rejects.toThrow(/^tls must be/);
  });

  test("the key file is readable only by its owner", async () => {
    const { node } = await openNode();
    expect(statSync(join(node.logDir, "tls/key.pem")).mode & 0o077).toBe(0);
  });
});
