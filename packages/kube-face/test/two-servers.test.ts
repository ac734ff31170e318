/** Two servers on one etcd. The second gets etcd's answers late, so its caches trail the store. */

import { createRaftBackend } from "@engenho/backend-raft";
import { etcd, type EtcdCluster, serverForTests, startEtcd } from "@engenho/testbed";
import { startRelay } from "@engenho/testbed/faults";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type { KubeFaceOptions } from "../src/index.ts";
import { at, listAt, textAt } from "../src/values/read.ts";
import {
  configMap,
  configMaps,
  definition,
  definitions,
  mergePatch,
  serve,
  watch,
} from "./support.ts";

const server = await serverForTests(etcd);
const secrets = "/api/v1/namespaces/default/secrets";
const services = "/api/v1/namespaces/default/services";

describe.skipIf(server === undefined)("two servers", () => {
  let cluster: EtcdCluster;
  let prefixes = 0;
  beforeAll(async () => {
    if (server !== undefined) cluster = await startEtcd({ server });
  });
  afterAll(() => cluster.close());

  async function pair(
    options: KubeFaceOptions = {},
    reads: "linearizable" | "read-your-writes" = "linearizable",
  ) {
    const prefix = `pair${++prefixes}`;
    const { hostname, port } = new URL(cluster.endpoints[0] ?? "");
    const relay = await startRelay({ host: hostname, port: Number(port), delayMs: 20 });
    onTestFinished(() => relay.close());
    const open = async (endpoints: readonly string[], ownReads = reads) => {
      const store = await createRaftBackend({ endpoints, prefix, reads: ownReads });
      onTestFinished(() => store.close());
      return serve({ requireNamespaces: true, ...options }, store);
    };
    const near = await open(cluster.endpoints);
    const far = await open([`http://${relay.host}:${relay.port}`]);
    return { near, far, relay, start: () => open(cluster.endpoints, "linearizable") };
  }

  const versionOf = ({ body }: { body: object }) =>
    textAt(body as never, "metadata", "resourceVersion");

  test.each(["linearizable", "read-your-writes"] as const)(
    "a patch that undoes the other server's is stored, with %s reads",
    async (reads) => {
      const { near, far, start } = await pair({}, reads);
      // A server with read-your-writes reads may still show the label after it is gone.
      const witness = await start();
      await far.send("POST", configMaps, configMap("c"));
      await expect.poll(async () => (await near.send("GET", `${configMaps}/c`)).status).toBe(200);
      for (let round = 0; round < 5; round++) {
        await near.send(
          "PATCH",
          `${configMaps}/c`,
          { metadata: { labels: { k: "on" } } },
          mergePatch,
        );
        await far.send(
          "PATCH",
          `${configMaps}/c`,
          { metadata: { labels: { k: null } } },
          mergePatch,
        );
        const { body } = await witness.send("GET", `${configMaps}/c`);
        expect(at(body, "metadata", "labels")).toBeUndefined();
      }
    },
  );

  test("a new namespace, a new kind and a new field can be used at once", async () => {
    const { near, far } = await pair();
    await near.send("POST", "/api/v1/namespaces", { metadata: { name: "new" } });
    expect(
      (await far.send("POST", "/api/v1/namespaces/new/configmaps", configMap("a"))).status,
    ).toBe(201);
    const recipes = "/apis/example.com/v1/namespaces/default/recipes";
    await near.send("POST", definitions, definition("Recipe", { type: "object" }));
    expect((await far.send("GET", recipes)).status).toBe(200);
    const newer = definition("Recipe", { type: "object", properties: { a: { type: "string" } } });
    await near.send("PATCH", `${definitions}/recipes.example.com`, newer, mergePatch);
    const { body } = await far.send("POST", recipes, {
      metadata: { name: "a" },
      spec: { a: "kept" },
    });
    expect(body["spec"]).toEqual({ a: "kept" });
  });

  test("concurrent patches through both servers all succeed", async () => {
    const { near, far } = await pair();
    await near.send("POST", configMaps, configMap("c"));
    const patches = Array.from({ length: 40 }, (_, index) =>
      (index % 2 === 0 ? near : far).send(
        "PATCH",
        `${configMaps}/c`,
        { data: { [`k${index}`]: "" } },
        mergePatch,
      ),
    );
    expect(new Set((await Promise.all(patches)).map(({ status }) => status))).toEqual(
      new Set([200]),
    );
    const { body } = await far.send("GET", `${configMaps}/c`);
    expect(Object.keys(body["data"] ?? {})).toHaveLength(40);
  });

  test("only one server gives out a node port, or a kind's name, and no Lease remains", async () => {
    const { near, far } = await pair();
    const race = async (path: string, objectOf: (name: string) => object) =>
      Promise.all([
        far.send("POST", path, objectOf("far")),
        near.send("POST", path, objectOf("near")),
      ]);
    for (const nodePort of [31_000, 31_001, 31_002]) {
      const replies = await race(services, (name) => ({
        metadata: { name: `${name}-${nodePort}` },
        spec: { type: "NodePort", ports: [{ port: 80, nodePort }] },
      }));
      expect(replies.map(({ status }) => status).sort((a, b) => a - b)).toEqual([201, 422]);
    }
    const replies = await race(definitions, (plural) => {
      const { spec } = definition("Thing") as { spec: object };
      return {
        metadata: { name: `${plural}.example.com` },
        spec: { ...spec, names: { kind: "Thing", plural } },
      };
    });
    const kinds = replies.map(({ body }) => at(body, "status", "acceptedNames", "kind"));
    expect(new Set(kinds)).toEqual(new Set(["", "Thing"]));
    expect(await near.store.kinds?.()).not.toContain("Lease");
  });

  test("the Lease of a server that was killed is taken over", async () => {
    const { near } = await pair();
    const leases = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";
    await near.send("POST", leases, { metadata: { name: "engenho-services" } });
    const service = { metadata: { name: "a" }, spec: { ports: [{ port: 80 }] } };
    expect((await near.send("POST", services, service)).status).toBe(201);
    expect((await near.send("GET", `${leases}/engenho-services`)).status).toBe(404);
  });

  test("a damaged Lease does not keep Services from being created", async () => {
    const { near } = await pair();
    const leases = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";
    await near.send("POST", leases, { metadata: { name: "engenho-services" } });
    const path = "Lease/kube-system/engenho-services";
    const key = `pair${prefixes}/:g/${String(near.store.diagnostics()["generation"])}/${path}`;
    const body = JSON.stringify({ key: btoa(key), value: btoa("damaged") });
    await fetch(`${cluster.endpoints[0]}/v3/kv/put`, { method: "POST", body });
    await expect.poll(() => near.store.diagnostics().damaged, { timeout: 60_000 }).toHaveLength(1);
    const service = { metadata: { name: "a" }, spec: { ports: [{ port: 80 }] } };
    expect((await near.send("POST", services, service)).status).toBe(201);
  });

  test("watches and pages continue on the other server, and after a restart", async () => {
    const { near, far, start } = await pair();
    for (const name of ["a", "b"]) await near.send("POST", secrets, { metadata: { name } });
    const page = await near.send("GET", `${secrets}?limit=1`);
    await near.send("POST", configMaps, configMap("other-kind"));
    const later = await far.send("GET", secrets);
    const restarted = await start();
    const watches = [
      await watch(far.face, `${secrets}?watch=true&resourceVersion=${versionOf(page)}`),
      await watch(near.face, `${secrets}?watch=true&resourceVersion=${versionOf(later)}`),
      await watch(restarted.face, `${secrets}?watch=true&resourceVersion=${versionOf(later)}`),
    ];
    await near.send("DELETE", `${secrets}/b`);
    for (const next of watches) {
      expect(await next()).toMatchObject({ type: "DELETED", object: { metadata: { name: "b" } } });
    }
    const rest = await far.send(
      "GET",
      `${secrets}?continue=${textAt(page.body, "metadata", "continue")}`,
    );
    expect(listAt(rest.body, "items")).toMatchObject([{ metadata: { name: "b" } }]);
  });

  test("a server that started later continues from etcd's history, until that is gone", async () => {
    const { near, start } = await pair();
    for (const name of ["a", "b", "c"]) await near.send("POST", configMaps, configMap(name));
    const page = await near.send("GET", `${configMaps}?limit=1`);
    await near.send("POST", secrets, { metadata: { name: "other-kind" } });
    await near.send("POST", configMaps, configMap("d"));
    await near.send("PATCH", `${configMaps}/b`, { data: { k: "" } }, mergePatch);
    await near.send("DELETE", `${configMaps}/c`);
    const { face, send } = await start();
    const rest = `${configMaps}?continue=${textAt(page.body, "metadata", "continue")}`;
    expect(listAt((await send("GET", rest)).body, "items")).toMatchObject([
      { metadata: { name: "b" } },
      { metadata: { name: "c" } },
    ]);
    const path = `${configMaps}?watch=true&resourceVersion=${versionOf(page)}`;
    const next = await watch(face, path);
    await near.send("DELETE", `${configMaps}/a`);
    for (const expected of ["DELETED c", "ADDED d", "MODIFIED b", "DELETED a"]) {
      const { type, object } = await next();
      expect(`${type} ${textAt(object, "metadata", "name")}`).toBe(expected);
    }

    const revision = versionOf(await near.send("GET", configMaps));
    const compaction = { method: "POST", body: JSON.stringify({ revision }) };
    expect((await fetch(`${cluster.endpoints[0]}/v3/kv/compaction`, compaction)).status).toBe(200);
    const expired = await watch((await start()).face, path);
    expect(await expired()).toMatchObject({ type: "ERROR", object: { code: 410 } });
  });

  test("a made-up object has the same version on every server", async () => {
    const { near, start } = await pair();
    await near.send("POST", configMaps, configMap("a"));
    const { body } = await near.send("GET", "/api/v1/namespaces/default");
    expect((await (await start()).send("PUT", "/api/v1/namespaces/default", body)).status).toBe(
      200,
    );
  });

  test("a version from the future is waited for, and then refused with its cause", async () => {
    const { near, far } = await pair();
    const version = BigInt(versionOf(await near.send("POST", configMaps, configMap("a"))) ?? "");
    const list = far.send(
      "GET",
      `${configMaps}?resourceVersion=${version + 1n}&resourceVersionMatch=NotOlderThan`,
    );
    const next = await watch(far.face, `${configMaps}?watch=true&resourceVersion=${version + 1n}`);
    for (const name of ["b", "c"])
      await near.store.apply("json", Buffer.from(JSON.stringify(configMap(name))));
    expect(listAt((await list).body, "items").length).toBeGreaterThan(1);
    expect(await next()).toMatchObject({ type: "ADDED", object: { metadata: { name: "c" } } });

    const refusal = { code: 504, details: { causes: [{ reason: "ResourceVersionTooLarge" }] } };
    const never = await watch(
      far.face,
      `${configMaps}?watch=true&resourceVersion=${version + 999n}`,
    );
    expect(
      (await far.send("GET", `${configMaps}?resourceVersion=${version + 999n}`)).body,
    ).toMatchObject(refusal);
    expect(await never()).toMatchObject({ type: "ERROR", object: refusal });
  });

  test("a server that is cut off is not ready, serves nothing stale, and logs the outage", async () => {
    const lines: string[] = [];
    const { near, far, relay } = await pair({ log: (line) => void lines.push(line) });
    const readiness = async () => (await fetch(`${far.face.url}/readyz`)).status;
    await far.send("POST", configMaps, configMap("a"));
    relay.block();
    await near.send("DELETE", `${configMaps}/a`);
    const [reply, status] = await Promise.all([far.send("GET", `${configMaps}/a`), readiness()]);
    expect([503, 504]).toContain(reply.status);
    expect(status).toBe(503);
    relay.restore();
    await expect.poll(readiness, { timeout: 60_000 }).toBe(200);
    expect((await far.send("GET", `${configMaps}/a`)).status).toBe(404);
    expect(lines).toContainEqual(expect.stringMatching(/^error: the store is unavailable: /));
    expect(lines).toContainEqual(expect.stringMatching(/^error: GET \S+\/configmaps\/a 50\d: /));
    expect(lines.at(-1)).toBe("the store is available again");
  });
});
