/** Authentication against a real cluster that expires tokens and changes its users. */

import { generateKeyPairSync } from "node:crypto";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { encodeEnvelope, type Revision, type StoredEntry } from "@engenho/sdk";
import { etcd, type EtcdCluster, ManualClock, serverForTests } from "@engenho/testbed";
import { describe, expect, onTestFinished, test } from "vitest";
import { EtcdClient } from "../src/etcd/etcd-client.ts";
import { layoutOf } from "../src/layout.ts";
import { RaftDriver } from "../src/raft-driver.ts";
import { clientTimeoutMs } from "./by-clock.ts";
import { configMap, contentOf, failureOf, follow, gateway, open, startCluster } from "./support.ts";

const server = await serverForTests(etcd);

const auth = { username: "root", password: "secret-word" };
const credentials = { name: auth.username, password: auth.password };

/** A cluster with authentication enabled. */
async function start(flags: readonly string[] = []): Promise<EtcdCluster> {
  const cluster = await startCluster(server, { flags });
  await askForUsers(cluster);
  return cluster;
}

async function askForUsers(cluster: EtcdCluster): Promise<void> {
  const endpoint = endpointOf(cluster);
  await gateway(endpoint, "auth/user/add", credentials);
  await gateway(endpoint, "auth/user/grant", { user: "root", role: "root" });
  await gateway(endpoint, "auth/enable", {});
}

function endpointOf({ endpoints: [endpoint = ""] }: EtcdCluster): string {
  return endpoint;
}

/** Calls the gateway with a fresh token. */
async function administer(cluster: EtcdCluster, path: string, body: object): Promise<void> {
  const endpoint = endpointOf(cluster);
  const { token } = (await gateway(endpoint, "auth/authenticate", credentials)) as {
    readonly token: string;
  };
  const headers = { authorization: token };
  const init = { method: "POST", headers, body: JSON.stringify(body) };
  const response = await fetch(`${endpoint}/v3/${path}`, init);
  expect(response.status).toBe(200);
}

/** A driver on the member with this index that must authenticate again, and its clock. */
async function openWithoutToken(cluster: EtcdCluster, index: number) {
  const clock = new ManualClock();
  onTestFinished(clock.run());
  const { endpoints } = cluster;
  const client = new EtcdClient({ endpoints, timeoutMs: clientTimeoutMs, auth, clock });
  onTestFinished(() => client.close());
  const driver = new RaftDriver(client, layoutOf("test"));
  await driver.load();
  while (client.endpoint !== cluster.endpoints[index]) client.failOver(client.endpoint);
  await driver.sync(); // connected
  client.forgetToken();
  return { driver, clock };
}

/** An entry for a driver to store. */
function entryOf(name: string): StoredEntry {
  const ref = { kind: "ConfigMap", name };
  const envelope = encodeEnvelope({ ref, format: "json", payload: configMap(name) });
  return { ref, envelope, revision: "1" as Revision };
}

/** Flags for JWT tokens, which record the auth revision at which they were issued. */
async function jwtFlags(): Promise<readonly string[]> {
  const directory = await mkdtemp(join(tmpdir(), "engenho-jwt-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  const { publicKey, privateKey } = generateKeyPairSync("rsa", {
    modulusLength: 2048,
    publicKeyEncoding: { type: "spki", format: "pem" },
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
  });
  const [pub, priv] = [join(directory, "pub.pem"), join(directory, "priv.pem")];
  await writeFile(pub, publicKey);
  await writeFile(priv, privateKey);
  return ["--auth-token", `jwt,pub-key=${pub},priv-key=${priv},sign-method=RS256,ttl=1h`];
}

describe.skipIf(server === undefined)("a store with a user", () => {
  test("keeps watching an idle member that has lost its token", async () => {
    const cluster = await start();
    const reader = await open(cluster, { auth, reads: "read-your-writes" });
    const { state } = follow(await reader.watch("ConfigMap", undefined, "json"));
    // Stop gracefully. After a kill, the member would replay its log and know the token again.
    await cluster.members[0]?.kill("SIGTERM");
    await cluster.members[0]?.start();
    await cluster.healthy();
    const writer = await open(cluster, { auth });
    await writer.apply("json", configMap("one", "1"));
    await expect.poll(() => Object.fromEntries(state.content)).toEqual({ one: "1" });
  });

  test("renews a token that predates a change of users", async () => {
    const cluster = await start(await jwtFlags());
    const store = await open(cluster, { auth });
    await store.apply("json", configMap("one", "1"));
    await administer(cluster, "auth/user/add", { name: "other", password: "word" });
    await store.apply("json", configMap("one", "2"));
    await administer(cluster, "auth/user/add", { name: "another", password: "word" });
    expect(await contentOf(store)).toEqual({ one: "2" });
  });

  test("writes through another member if the current one issues no token", async () => {
    const cluster = await startCluster(server, { size: 3 });
    const follower = (cluster.members.indexOf(await cluster.leader()) + 1) % 3;
    await askForUsers(cluster);
    const { driver, clock } = await openWithoutToken(cluster, follower);
    cluster.members[follower]?.pause();
    onTestFinished(() => cluster.members[follower]?.resume());
    const written = driver.put(entryOf("one"), "absent");
    await clock.move(2_000);
    expect((await written).position).toBeGreaterThan(0n);
  });

  test("reports outcome none for a write when no member issued a token", async () => {
    const cluster = await start();
    const { driver, clock } = await openWithoutToken(cluster, 0);
    cluster.members[0]?.pause();
    onTestFinished(() => cluster.members[0]?.resume());
    const failure = failureOf(driver.put(entryOf("one"), "absent"));
    await clock.move(clientTimeoutMs);
    expect(await failure).toMatchObject({ code: "unavailable", outcome: "none", retryable: true });
  });

  test("that may write but not watch fails to open with permission_denied", async () => {
    const cluster = await start();
    const user = { username: "user", password: "other-word" };
    const whole = { permType: "READWRITE", key: btoa("test/:current") };
    const generations = {
      permType: "READWRITE",
      key: btoa("test/:g/"),
      range_end: btoa("test/:g0"),
    };
    await administer(cluster, "auth/role/add", { name: "some" });
    for (const perm of [whole, generations])
      await administer(cluster, "auth/role/grant", { name: "some", perm });
    await administer(cluster, "auth/user/add", { name: user.username, password: user.password });
    await administer(cluster, "auth/user/grant", { user: user.username, role: "some" });
    const failure = await failureOf(open(cluster, { auth: user }));
    expect(failure).toMatchObject({ code: "permission_denied", verb: "open" });
  });

  test("with the manual's grant can use its store, and none below it", async () => {
    const manual = await readFile(
      join(import.meta.dirname, "../../../docs/backends/etcd.md"),
      "utf8",
    );
    const [, granted = ""] = /grant-permission <role> readwrite (\S+) --prefix/.exec(manual) ?? [];
    // As etcdctl's --prefix does.
    const end = granted.replace(/.$/, (last) => String.fromCharCode(last.charCodeAt(0) + 1));
    const cluster = await start();
    const user = { username: "user", password: "other-word" };
    const perm = { permType: "READWRITE", key: btoa(granted), range_end: btoa(end) };
    await administer(cluster, "auth/role/add", { name: "some" });
    await administer(cluster, "auth/role/grant", { name: "some", perm });
    await administer(cluster, "auth/user/add", { name: user.username, password: user.password });
    await administer(cluster, "auth/user/grant", { user: user.username, role: "some" });
    const nested = await open(cluster, { auth, prefix: "my-cluster/staging" });
    await nested.apply("json", configMap("theirs", "1"));

    const store = await open(cluster, { auth: user, prefix: "my-cluster" });
    const { state } = follow(await store.watch("ConfigMap", undefined, "json"));
    const [{ ref }] = await Promise.all([
      store.apply("json", configMap("one", "1")),
      store.apply("json", configMap("two", "2")),
    ]);
    const snapshot = await store.snapshot();
    await store.delete(ref);
    await store.restore(snapshot);
    await expect.poll(() => Object.fromEntries(state.content)).toEqual({ one: "1", two: "2" });
    const failure = await failureOf(open(cluster, { auth: user, prefix: "my-cluster/staging" }));
    expect(failure).toMatchObject({ code: "permission_denied", verb: "open" });
  });

  test("on a cluster without authentication is advised to remove auth", async () => {
    const cluster = await startCluster(server);
    const failure = await failureOf(open(cluster, { auth }));
    expect(failure).toMatchObject({ code: "permission_denied", outcome: "none" });
    expect(failure.message).toContain("remove `auth`");
  });
});
