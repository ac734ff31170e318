/** What ordinary clusters have: large definitions, other teams' broken kinds, and proxies. */

import { createHash } from "node:crypto";
import { createInMemoryBackend, decodeSnapshot, managedBy } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { openKubeBackend } from "../src/open-kube-backend.ts";
import { definitionOf, groupOfTests } from "./kinds.ts";
import { jobSpec, manifest, otherUser, workload } from "./objects.ts";
import { startProxy } from "./proxy.ts";
import {
  requesterOf,
  configMap,
  controlPlane,
  eventsOf,
  failureOf,
  json,
  open,
  refOf,
  snapshotOf,
  textOf,
} from "./support.ts";

const plane = await controlPlane();

describe.skipIf(plane === undefined)("in a shared cluster", () => {
  if (plane === undefined) return;
  const other = otherUser(plane);
  const request = requesterOf(plane);

  test("a kind that another user has defined is listed by apiResources and can be applied", async () => {
    const store = await open(plane, { store: "discovery", kinds: "all" });
    await other.create(definitionOf("Certificate"));
    const referenceKind = `Certificate.${groupOfTests}`;
    await expect
      .poll(() => store.apiResources?.())
      .toContainEqual(
        expect.objectContaining({ referenceKind, plural: "certificates", namespaced: true }),
      );
    expect(await store.apiResources?.()).toContainEqual(
      expect.objectContaining({ kind: "Service", shortNames: ["svc"], categories: ["all"] }),
    );
    expect(managedBy(store.capabilities, referenceKind)).toBe("objects");
    await store.apply("json", json(manifest("Certificate", "default/web")));
  });

  test("a delete that does not wait is pending, and live shows the deletion timestamp", async () => {
    const store = await open(plane, {
      store: "terminating",
      kinds: ["ConfigMap", "Namespace", "Pod"],
    });
    const held = manifest("ConfigMap", "default/held", {}, { finalizers: ["a.test/b"] });
    for (const object of [held, manifest("Namespace", "ending")]) {
      const { ref } = await store.apply("json", json(object));
      expect(await failureOf(store.delete(ref, { wait: false }))).toMatchObject({
        outcome: "pending",
      });
      expect((await store.live?.(ref))?.object["metadata"]).toHaveProperty("deletionTimestamp");
    }
    const pod = manifest("Pod", "default/idle", {
      spec: { containers: [{ name: "a", image: "a" }] },
    });
    await store.delete((await store.apply("json", json(pod))).ref, { wait: false });
    expect(await other.exists(pod)).toBe(false);
  });

  test("EndpointSlices and ReplicaSets written by a user are held, and Events get the true reason", async () => {
    const store = await open(plane, { store: "written", kinds: "all" });
    const snapshot = await snapshotOf(
      manifest("EndpointSlice", "default/database", {
        addressType: "IPv4",
        endpoints: [{ addresses: ["10.1.2.3"] }],
      }),
      manifest("ReplicaSet", "default/web", { spec: workload("web") }),
    );
    await store.restore(snapshot);
    expect(await store.snapshot()).toEqual(snapshot);
    const event = {
      apiVersion: "v1",
      kind: "Event",
      metadata: { name: "a", namespace: "default" },
    };
    expect((await failureOf(store.apply("json", json(event)))).reason).toContain("add it to kinds");
  });

  test("a Job without labels gets those of its template", async () => {
    const store = await open(plane, { store: "jobs", kinds: ["Job"] });
    const job = manifest("Job", "default/plain", { spec: jobSpec });
    await store.apply("json", json(job));
    expect((await other.get(job))?.metadata.labels).toMatchObject({
      app: "j",
      "job-name": "plain",
    });
  });

  test("a definition of several megabytes is accepted if the cluster accepts it", async () => {
    // The same 60 kB schema six times. Deflate's window is too small to see the repetition.
    const digest = (index: number) => createHash("sha512").update(String(index)).digest("base64");
    const fields = Array.from({ length: 600 }, (_, i) => [
      `f${i}`,
      { type: "string", description: digest(i) },
    ]);
    const part = { type: "object", properties: Object.fromEntries(fields) };
    const properties = Object.fromEntries(
      ["a", "b", "c", "d", "e", "f"].map((name) => [name, part]),
    );
    const schema = { openAPIV3Schema: { type: "object", properties } };
    const small = definitionOf("Giant");
    const versions = [{ name: "v1", served: true, storage: true, schema }];
    const body = Buffer.from(
      JSON.stringify({ ...small, spec: { ...small.spec, versions } }, null, 10),
    );
    expect(body.length).toBeGreaterThan(2 ** 20);
    await using source = await createInMemoryBackend();
    const { ref } = await source.apply("json", body);
    const options = { store: "large", kinds: ["CustomResourceDefinition"] };
    await (await open(plane, options)).restore(await source.snapshot());
    const read = await (await open(plane, options)).get(ref, "json");
    expect(body.equals(read.body)).toBe(true);
  });

  test("a Secret too large to be copied into an annotation comes back byte for byte, and shows edits", async () => {
    const noise = (seed: string) =>
      createHash("shake256", { outputLength: 450_000 }).update(seed).digest("base64");
    const data = { first: noise("1"), small: "YQ==", second: noise("2") };
    const secret = manifest("Secret", "default/keystore", { data });
    const { ref } = await (await open(plane, { store: "keystore" })).apply("json", json(secret));
    const reader = await open(plane, { store: "keystore" });
    expect((await textOf(reader, ref, "json")) === JSON.stringify(secret)).toBe(true);
    await other.patch(secret, { data: { first: "Yg==", small: null } });
    const edited = JSON.parse(await textOf(reader, ref, "json")).data;
    expect(Object.keys(edited)).toEqual(["first", "second"]);
    expect([edited.first, edited.second === data.second]).toEqual(["Yg==", true]);
  });

  test("a silent watch is reopened when a write or a list waits for it", async () => {
    const proxy = await startProxy(plane);
    const store = await open(plane, { ...proxy.access, store: "silent", timeoutMs: 20_000 });
    const events = await eventsOf(store, "ConfigMap");
    proxy.silence();
    await store.apply("yaml", configMap("first"));
    proxy.silence();
    await (await open(plane, { store: "silent" })).apply("yaml", configMap("second"));
    expect((await store.list("ConfigMap", undefined, "json")).items).toHaveLength(2);
    await expect.poll(() => events).toEqual(["added", "added"]);
  });

  test("a silent watch is reopened when its bookmarks stop", async () => {
    const proxy = await startProxy(plane);
    const options = { store: "idle", kinds: ["ConfigMap"], timeoutMs: 60_000 };
    await using store = await openKubeBackend(
      { ...proxy.access, ...options },
      { idleWatchMs: 2_000 },
    );
    const events = await eventsOf(store, "ConfigMap");
    proxy.silence();
    await (await open(plane, options)).apply("yaml", configMap("unheard"));
    await expect.poll(() => events).toEqual(["added"]);
  });

  test("a group whose server is down fails snapshots by name until it is back", async () => {
    const group = "agg.example.com";
    const small = definitionOf("Thing");
    await other.create({
      ...small,
      metadata: { name: `things.${group}` },
      spec: { ...small.spec, group },
    } as typeof small);
    const before = await open(plane, { store: "aggregated", kinds: "all" });
    const thing = { ...manifest("Thing", "default/one"), apiVersion: `${group}/v1` };
    await expect.poll(() => before.apply("json", json(thing))).toBeDefined();
    const api = manifest("APIService", `v1.${group}`);
    await other.patch(api, {
      metadata: { labels: { "kube-aggregator.kubernetes.io/automanaged": null } },
      spec: { service: { namespace: "default", name: "missing" }, insecureSkipTLSVerify: true },
    });
    await expect
      .poll(
        async () =>
          await request<{ code?: number }>("GET", `/apis/${group}/v1/things`).catch(String),
      )
      .toContain("503");
    const after = await open(plane, { store: "aggregated", kinds: "all" });
    for (const store of [before, after]) {
      expect(await failureOf(store.snapshot())).toMatchObject({
        code: "unavailable",
        reason: expect.stringContaining(group),
      });
      await store.apply("yaml", configMap("beside-aggregated"));
    }
    const limited = await open(plane, { store: "aggregated", kinds: ["ConfigMap"] });
    expect(decodeSnapshot(await limited.snapshot())).toHaveLength(1);
    // The server then registers the definition's own group again.
    await other.delete(api);
    for (const store of [before, after])
      await expect
        .poll(async () => decodeSnapshot(await store.snapshot()).length, { interval: 500 })
        .toBe(2);
  });

  test("another team's broken conversion webhook fails only reads that include its kind", async () => {
    const definition = definitionOf("Broken");
    const [v1] = definition.spec.versions;
    await other.create(definition);
    await expect.poll(() => other.create(manifest("Broken", "default/one"))).toBeDefined();
    const clientConfig = { service: { namespace: "default", name: "missing" } };
    await other.patch(definition, {
      spec: {
        versions: [v1, { ...v1, name: "v2", storage: false }],
        conversion: {
          strategy: "Webhook",
          webhook: { conversionReviewVersions: ["v1"], clientConfig },
        },
      },
    });
    await expect
      .poll(() =>
        request("GET", `/apis/${groupOfTests}/v2/namespaces/default/brokens/one`).catch(String),
      )
      .toContain("conversion webhook");
    const kind = `Broken.${groupOfTests}`;
    const store = await open(plane, { store: "beside-broken", kinds: "all", timeoutMs: 20_000 });
    await store.apply("yaml", configMap("beside-broken"));
    await store.apply("json", json(manifest("Namespace", "unverified")));
    expect((await store.list("ConfigMap", undefined, "json")).items).toHaveLength(1);
    await store.delete(refOf("beside-broken"));
    expect(await failureOf(store.snapshot())).toMatchObject({
      code: "unavailable",
      reason: expect.stringContaining(kind),
    });
    expect(store.diagnostics()["unreadable"]).toEqual([expect.stringContaining(kind)]);
    await other.patch(definition, { spec: { conversion: { strategy: "None", webhook: null } } });
    await expect
      .poll(async () => decodeSnapshot(await store.snapshot()).length, { interval: 500 })
      .toBe(1);
  });
});
