/** Where a store has positions they are the resourceVersions, so that they mean the same to every face. */

import { createRaftBackend } from "@engenho/backend-raft";
import { etcd, type EtcdCluster, serverForTests, startEtcd } from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { textAt } from "../src/values/read.ts";
import { configMap, configMaps, follow, serve } from "./support.ts";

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

  test("what was read before a restart is replaced after it, once", async () => {
    const first = await open("restart");
    const { body } = await first.ask("POST", configMaps, configMap("a"));
    await first.face.close();
    const { ask } = await open("restart");
    expect((await ask("PUT", `${configMaps}/a`, { ...body, data: { n: "1" } })).status).toBe(200);
    expect((await ask("PUT", `${configMaps}/a`, { ...body, data: { n: "2" } })).status).toBe(409);
  });

  test("a watch goes on through another face", async () => {
    const [one, two] = [await open("two"), await open("two")];
    const heard = await follow(two.face, `${configMaps}?watch=true`);
    const { body } = await one.ask("POST", configMaps, configMap("a"));
    await one.ask("DELETE", `${configMaps}/a`);
    await heard();
    const version = textAt(body, "metadata", "resourceVersion");
    const next = await follow(two.face, `${configMaps}?watch=true&resourceVersion=${version}`);
    expect(await next()).toMatchObject({ type: "DELETED", object: { metadata: { name: "a" } } });
  });

  test("a watch that is cut among the changes of a restore loses none", async () => {
    const { face, store, ask } = await open("restore");
    const empty = await store.snapshot();
    const cut = await follow(face, `${configMaps}?watch=true`);
    for (const name of ["a", "b"]) {
      await ask("POST", configMaps, configMap(name));
      await cut();
    }
    await store.restore(empty);
    const version = textAt((await cut()).object, "metadata", "resourceVersion");
    await ask("POST", configMaps, configMap("c"));
    const next = await follow(face, `${configMaps}?watch=true&resourceVersion=${version}`);
    for (const name of ["a", "b", "c"]) {
      expect(textAt((await next()).object, "metadata", "name")).toBe(name);
    }
  });
});
