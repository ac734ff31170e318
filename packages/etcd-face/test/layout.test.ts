/** How keys are stored, and how other programs' resources become keys. */

import { mix } from "@engenho/faces";
import { createKubeApi } from "@engenho/kube-face";
import {
  BackendError,
  decodeSnapshot,
  encodeEnvelope,
  formatReference,
  type StoreBackend,
} from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { rangeMethod } from "../src/protocol/messages.ts";
import {
  closedAfterTest,
  configMap,
  configMapKey,
  definitionsKey,
  json,
  memory,
  overriding,
  serve,
  widgetDefinition,
} from "./support.ts";

async function referencesIn(store: StoreBackend): Promise<readonly string[]> {
  return decodeSnapshot(await store.snapshot())
    .filter(({ ref }) => ref.kind !== "EtcdState.engenho.dev")
    .map(({ ref }) => formatReference(ref));
}

const ciphertext = Buffer.from("k8s:enc:aescbc:v1:key:\xff\x00", "latin1");

describe("a key", () => {
  test.for([
    ["pods/shop/web", "Pod shop/web"],
    ["minions/one", "Node one"],
    ["services/specs/shop/web", "Service shop/web"],
    ["services/endpoints/shop/web", "Endpoints shop/web"],
    ["controllers/shop/web", "ReplicationController shop/web"],
    ["ingress/shop/web", "Ingress shop/web"],
    ["ingressclasses/nginx", "IngressClass nginx"],
    ["networkpolicies/shop/web", "NetworkPolicy shop/web"],
    ["clusterroles/system:node", "ClusterRole system:node"],
    ["apiregistration.k8s.io/apiservices/v1.apps", "APIService v1.apps"],
  ])("/registry/%s is stored as %s", async ([path, reference]) => {
    const store = await memory();
    const { client, lines } = await serve(store);
    await client.put(`/registry/${path}`, ciphertext);
    expect(await referencesIn(store)).toEqual([reference]);
    expect(lines).toEqual([]);
  });

  test("that names no object keeps its exact bytes across a restart", async () => {
    const keys = [
      "/registry/masterleases/10.0.0.1",
      "/registry/pods/no-namespace",
      "/registry/pods/a/..",
      "/registry/pods/a/b/c",
      "/registry/pods/a/\xfd",
      "/registry/pods/a/\xfe",
      "/registry/pods/a/\xff\0",
      `/registry/clusterroles/${"n".repeat(300)}`,
      "compact_rev_key",
    ].sort();
    const store = await memory();
    const first = await serve(store);
    for (const key of keys) await first.client.put(key, key.slice(0, 9) === "compact_r" ? "" : key);
    const before = await first.client.call(rangeMethod, { key: "\0", rangeEnd: "\0" });
    expect(before.kvs.map(({ key }) => key)).toEqual(keys);
    await first.face.close();
    const { client } = await serve(store);
    expect((await client.call(rangeMethod, { key: "\0", rangeEnd: "\0" })).kvs).toEqual(before.kvs);
  });

  test("with a JSON value is an ordinary manifest", async () => {
    const store = await memory();
    const { client } = await serve(store);
    await client.put(configMapKey("a"), configMap("a", "1"));
    const { body } = await store.get({ kind: "ConfigMap", name: "a", namespace: "shop" }, "yaml");
    expect(Buffer.from(body).toString()).toContain("kind: ConfigMap");
  });

  test("is routed by kind and namespace, even if its value is encrypted", async () => {
    const [widgets, team, rest] = [await memory(), await memory(), await memory()];
    const routes = [
      { kinds: ["Widget.example.com"], backend: widgets },
      { namespaces: ["team"], backend: team },
    ];
    const { client } = await serve(closedAfterTest(await mix({ routes, otherwise: rest })));
    await client.put(`${definitionsKey}/widgets.example.com`, json(widgetDefinition));
    await client.put("/registry/example.com/widgets/team/one", ciphertext);
    await client.put("/registry/secrets/team/token", ciphertext);
    expect(await referencesIn(widgets)).toEqual(["Widget.example.com team/one"]);
    expect(await referencesIn(team)).toEqual(["Secret team/token"]);
    expect(await referencesIn(rest)).toEqual(["CustomResourceDefinition widgets.example.com"]);
  });

  test("follows the prefix option", async () => {
    const store = await memory();
    const { client, face } = await serve(store, { prefix: "kubernetes.io/" });
    await client.put("/kubernetes.io/pods/shop/web", ciphertext);
    expect(await referencesIn(store)).toEqual(["Pod shop/web"]);
    expect(face.apiServerFlags).toContain("--etcd-prefix=/kubernetes.io");
  });

  test.for([
    ["/other/pods/shop", "the same --etcd-prefix"],
    ["/registry/example.com/widgets/shop", "widgets.example.com has no usable definition"],
    ["/registry/gadgets/shop", "gadgets is not a built-in resource"],
  ])("below %s gets one warning", async ([folder, warning = ""]) => {
    const { client, lines } = await serve(await memory());
    await client.put(`${definitionsKey}/widgets.example.com`, ciphertext);
    await client.put(`${folder}/a`, "1");
    await client.put(`${folder}/b`, "1");
    expect(lines).toEqual([expect.stringContaining(warning)]);
  });

  test("cannot reach the face's own records through a definition", async () => {
    const store = await memory();
    const { client } = await serve(store);
    const names = { kind: "EtcdState", plural: "etcdstates" };
    const spec = { group: "engenho.dev", scope: "Cluster", names };
    await client.put(`${definitionsKey}/etcdstates.engenho.dev`, json({ spec }));
    const ref = { kind: "EtcdState.engenho.dev", name: "state" };
    const before = await store.get(ref, "json");
    await client.put("/registry/engenho.dev/etcdstates/state", "{}");
    await client.delete("/registry/engenho.dev/etcdstates/state");
    expect(await store.get(ref, "json")).toEqual(before);
  });
});

describe("a resource that another program stored", () => {
  test("has the uid, address and ports that the simulated API shows, and is not rewritten", async () => {
    const store = await memory();
    const service = "kind: Service\napiVersion: v1\nmetadata: {name: web}\n";
    await store.apply("yaml", Buffer.from(`${service}spec: {type: NodePort, ports: [{port: 80}]}`));
    await using api = await createKubeApi(store);
    const response = await api.fetch("/api/v1/namespaces/default/services/web");
    const { metadata, spec } = (await response.json()) as {
      metadata: { uid: string };
      spec: { clusterIP: string; ports: { nodePort: number }[] };
    };
    const stored = await store.list("Service", undefined, "native");

    const { client } = await serve(store);
    expect(
      JSON.parse((await client.text("/registry/services/specs/default/web")) ?? ""),
    ).toMatchObject({
      metadata: { uid: metadata.uid, namespace: "default" },
      spec: { clusterIP: spec.clusterIP, ports: [{ nodePort: spec.ports[0]?.nodePort }] },
    });
    expect((await store.list("Service", undefined, "native")).items).toEqual(stored.items);
  });

  test("stays readable after a client gives it its namespace", async () => {
    const store = await memory();
    await store.apply("json", json({ apiVersion: "v1", kind: "Secret", metadata: { name: "a" } }));
    const { client } = await serve(store);
    const key = "/registry/secrets/default/a";
    await client.put(key, (await client.text(key)) ?? "");
    const { items } = await store.list("Secret", undefined, "json");
    expect(items.map(({ format }) => format)).toEqual(["json"]);
  });

  test("gets the fields that kube-apiserver sets only at creation", async () => {
    const store = await memory();
    const metadata = { name: "shop", namespace: "shop", uid: "u" };
    await store.apply(
      "json",
      json({ apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } }),
    );
    await store.apply("json", json({ apiVersion: "batch/v1", kind: "Job", metadata }));
    const { client, lines } = await serve(store);
    const read = async (path: string): Promise<unknown> =>
      JSON.parse((await client.text(`/registry/${path}`)) ?? "");
    expect(await read("namespaces/shop")).toMatchObject({ spec: { finalizers: ["kubernetes"] } });
    const labels = { "batch.kubernetes.io/controller-uid": "u" };
    expect(await read("jobs/shop/shop")).toMatchObject({
      spec: { selector: { matchLabels: labels }, template: { metadata: { labels } } },
    });
    expect(lines).toEqual([]);
  });

  test("of a custom kind keeps its large integers", async () => {
    const store = await memory();
    const widget =
      "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a, namespace: default}";
    await store.apply("yaml", Buffer.from(`${widget}\nsize: 9007199254740993`));
    await store.apply("json", json(widgetDefinition));
    const { client } = await serve(store);
    expect(await client.text("/registry/example.com/widgets/default/a")).toContain(
      "9007199254740993",
    );
  });

  test("belongs to the definition that has its kind, not to one that was refused the name", async () => {
    const store = await memory();
    const refused = {
      ...widgetDefinition,
      metadata: { name: "others.example.com" },
      spec: { ...widgetDefinition.spec, names: { kind: "Widget", plural: "others" } },
      status: { conditions: [{ type: "NamesAccepted", status: "False" }] },
    };
    const metadata = { name: "a", namespace: "default" };
    const widget = { apiVersion: "example.com/v1", kind: "Widget", metadata };
    for (const object of [refused, widgetDefinition, widget])
      await store.apply("json", json(object));
    const { client } = await serve(store);
    expect(await client.get("/registry/example.com/widgets/default/a")).toBeDefined();
  });

  test("that kube-apiserver cannot use is reported, and never overwritten", async () => {
    const store = await memory();
    const ref = { kind: "ConfigMap", name: "a", namespace: "shop" };
    await store.apply("native", encodeEnvelope({ ref, payload: ciphertext }));
    const before = await store.get(ref, "native");
    const { client, lines } = await serve(store);
    expect(lines).toEqual([expect.stringContaining("will not see ConfigMap shop/a")]);
    await client.put(configMapKey("a"), "new");
    await client.delete(configMapKey("a"));
    expect(await store.get(ref, "native")).toEqual(before);
  });

  test("in a namespace that was never created is reported", async () => {
    const store = await memory();
    await store.apply("json", Buffer.from(configMap("a", "1")));
    const { lines } = await serve(store);
    expect(lines).toEqual([expect.stringContaining("no Namespace, in shop")]);
  });
});

describe("a key that was stored without a kind", () => {
  const key = "/other/secrets/default/s";
  const options = { prefix: "/other" };
  const refuse = (): Promise<never> =>
    Promise.reject(new BackendError("no_space", "full", { outcome: "none" }));

  async function storeWithKey(): Promise<{ store: StoreBackend; modRevision: number }> {
    const store = await memory();
    const { client, face } = await serve(store);
    const modRevision = await client.put(key, ciphertext);
    await face.close();
    return { store, modRevision };
  }

  test("moves to its kind once the prefix is right", async () => {
    const { store, modRevision } = await storeWithKey();
    const { client } = await serve(store, options);
    expect(await client.get(key)).toMatchObject({ modRevision });
    await client.put(key, "2");
    expect(await referencesIn(store)).toEqual(["Secret default/s"]);
  });

  test("moves to its kind once its definition is stored", async () => {
    const store = await memory();
    const { client, face } = await serve(store);
    await client.put("/registry/example.com/widgets/default/w", "1");
    await client.put(`${definitionsKey}/widgets.example.com`, json(widgetDefinition));
    await face.close();
    await serve(store);
    expect(await referencesIn(store)).toContain("Widget.example.com default/w");
  });

  test("has one copy after a move that was interrupted", async () => {
    const { store } = await storeWithKey();
    await expect(serve(overriding(store, { delete: refuse }), options)).rejects.toThrow("full");
    expect(await referencesIn(store)).toHaveLength(2);
    expect((await serve(store, options)).lines).toEqual([]);
    expect(await referencesIn(store)).toEqual(["Secret default/s"]);
  });

  test("is still served if the store refuses the move", async () => {
    const { store, modRevision } = await storeWithKey();
    const full = overriding(store, {
      apply: (format, body) => (format === "native" ? refuse() : store.apply(format, body)),
    });
    const { client, lines } = await serve(full, options);
    expect(await client.get(key)).toMatchObject({ modRevision });
    expect(lines).toEqual([expect.stringContaining("Secret default/s")]);
  });
});

test.for([
  "/bootstrap/0123",
  "/registry/podgroups/default/a",
  "/registry/resourcepoolstatusrequests/a",
])("%s causes no warning", async (key) => {
  const { client, lines } = await serve(await memory());
  await client.put(key, "1");
  expect(lines).toEqual([]);
});

describe("another program's JSON", () => {
  async function served(metadata: string, data: string): Promise<readonly (string | undefined)[]> {
    const text = `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "namespace": "shop"${metadata}}, "data": ${data}}`;
    const store = await memory();
    await store.apply("json", Buffer.from(text));
    return [await (await serve(store)).client.text(configMapKey("a")), text];
  }

  test("keeps its bytes if it is complete", async () => {
    const [value, text] = await served(', "uid": "1"', "{}");
    expect(value).toBe(text);
  });

  test.for(["9007199254740993", "[1.0]", "[1,-1e400]", '{"__proto__":{"a":1}}'])(
    "keeps %s when it gets a uid",
    async (data) => {
      const [value] = await served("", data);
      expect(value).toContain('"uid":');
      expect(value).toContain(`"data":${data}`);
    },
  );
});
