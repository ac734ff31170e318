/**
 * If a store has positions, they are the resourceVersions, so they are valid on every server of
 * that store.
 */

import { createRaftBackend } from "@engenho/backend-raft";
import { etcd, type EtcdCluster, serverForTests, startEtcd } from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { textAt } from "../src/values/read.ts";
import { configMap, configMaps, watch, serve } from "./support.ts";

const server = await serverForTests(etcd);

describe.skipIf(server === undefined)("faces on one etcd", () => {
  let cluster: EtcdCluster;
  beforeAll(async () => {
    if (server !== undefined) cluster = await startEtcd({ server });
  });
  afterAll(() => cluster.close());

  async function open(prefix: string) {
    const store = await createRaftBackend({ endpoints: cluster.endpoints, prefix });
    onTestFinished(() => store.close());
    return serve({}, store);
  }

  test("a resourceVersion stays valid across a restart", async () => {
    const first = await open("restart");
    const { body } = await first.send("POST", configMaps, configMap("a"));
    await first.face.close();
    const { send } = await open("restart");
    expect((await send("PUT", `${configMaps}/a`, { ...body, data: { n: "1" } })).status).toBe(200);
    expect((await send("PUT", `${configMaps}/a`, { ...body, data: { n: "2" } })).status).toBe(409);
  });

  test("a watch resumes on another server", async () => {
    const one = await open("two");
    const two = await open("two");
    const firstEvent = await watch(two.face, `${configMaps}?watch=true`);
    const { body } = await one.send("POST", configMaps, configMap("a"));
    await one.send("DELETE", `${configMaps}/a`);
    await firstEvent();
    const version = textAt(body, "metadata", "resourceVersion");
    const next = await watch(two.face, `${configMaps}?watch=true&resourceVersion=${version}`);
    expect(await next()).toMatchObject({ type: "DELETED", object: { metadata: { name: "a" } } });
  });

  test("a watch that is interrupted during a restore misses no change", async () => {
    const { face, store, send } = await open("restore");
    const empty = await store.snapshot();
    const cut = await watch(face, `${configMaps}?watch=true`);
    for (const name of ["a", "b"]) {
      await send("POST", configMaps, configMap(name));
      await cut();
    }
    await store.restore(empty);
    const version = textAt((await cut()).object, "metadata", "resourceVersion");
    await send("POST", configMaps, configMap("c"));
    const next = await watch(face, `${configMaps}?watch=true&resourceVersion=${version}`);
    for (const name of ["a", "b", "c"]) {
      expect(textAt((await next()).object, "metadata", "name")).toBe(name);
    }
  });
});
