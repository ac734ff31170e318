/** Behaviour that a real kube-apiserver does not have, and so cannot be compared with one. */

import { createInMemoryBackend, wrapBackend } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { at, listAt } from "../src/values/read.ts";
import { Client, deployment, deployments, pods, podSpec } from "./parity/client.ts";
import { configMap, configMaps, manifest, serve } from "./support.ts";

test("engenho apply stores a list entry that appears twice as the manifest has it, every time", async () => {
  const client = new Client((await serve()).face);
  const one = { name: "A", value: "1" };
  const two = { name: "A", value: "2" };
  const other = { name: "B", value: "3" };
  for (const env of [[one, two], [one, two], [one], [two, other, one], [one, two], [other]]) {
    const { body } = await client.apply(
      `${deployments}/web`,
      "engenho",
      deployment("web", {}, { env }),
    );
    const [container] = listAt(body, "spec", "template", "spec", "containers");
    expect(at(container, "env")).toEqual(env);
  }
});

test("an apply of an unchanged manifest writes nothing, even if its notation is not canonical", async () => {
  const client = new Client((await serve()).face);
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const web = deployment("web", { paused: false }, { resources: { limits: { cpu: 0.5 } } });
  const first = await client.apply(`${deployments}/web`, "a", web);
  vi.setSystemTime(Date.now() + 5_000);
  expect((await client.apply(`${deployments}/web`, "a", web)).body).toEqual(first.body);
});

test("a port with a blank protocol is not added again by the next apply", async () => {
  const client = new Client((await serve()).face);
  const web = deployment("web", {}, { ports: [{ containerPort: 80, protocol: "" }] });
  const first = await client.apply(`${deployments}/web`, "a", web);
  expect(first.status).toBe(201);
  expect((await client.apply(`${deployments}/web`, "a", web)).body).toEqual(first.body);
});

test("an object that was written to the store directly can be applied to without force", async () => {
  const { face, store } = await serve();
  await store.apply("json", manifest(configMap("a", { n: "1", kept: "1" })));
  const { body } = await new Client(face).apply(`${configMaps}/a`, "a", configMap("a", { n: "2" }));
  expect(body["data"]).toEqual({ n: "2", kept: "1" });
});

test("a list that an earlier release recorded as atomic can still be shortened by its manager", async () => {
  const { face, store } = await serve();
  const client = new Client(face);
  const tags = { type: "array", "x-kubernetes-list-type": "set", items: { type: "string" } };
  const path = await client.define("Recipe", { type: "object", properties: { tags } });
  const entry = {
    manager: "a",
    operation: "Apply",
    apiVersion: "example.com/v1",
    fieldsType: "FieldsV1",
    fieldsV1: { "f:spec": { "f:tags": {} } },
  };
  const recipe = { apiVersion: "example.com/v1", kind: "Recipe", metadata: { name: "a" } };
  const metadata = { name: "a", managedFields: [entry] };
  await store.apply("json", manifest({ ...recipe, metadata, spec: { tags: ["x", "y"] } }));
  const { body } = await client.apply(`${path}/a`, "a", { ...recipe, spec: { tags: ["x"] } });
  expect(body["spec"]).toEqual({ tags: ["x"] });
});

test("a stored object that a cluster would refuse can be changed in other fields", async () => {
  const { face, store } = await serve();
  const ports = [{ name: "NOT_VALID", containerPort: 80 }];
  await store.apply("json", manifest(deployment("web", {}, { ports })));
  const client = new Client(face);
  expect((await client.patch(`${deployments}/web`, { spec: { replicas: 2 } })).status).toBe(200);
  expect((await client.patch(`${deployments}/web`, { spec: { replicas: -1 } })).status).toBe(422);
});

test("creating a webhook configuration gives a warning", async () => {
  const client = new Client((await serve()).face);
  const path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
  const reply = await client.send("POST", path, { metadata: { name: "a" } });
  expect(reply).toMatchObject({ status: 201, warnings: [expect.stringContaining("webhook")] });
});

test("a kind in the wrong API version gives a 404 that names the right one", async () => {
  const { send } = await serve();
  expect(await send("GET", "/apis/extensions/v1beta1/namespaces/default/ingresses")).toMatchObject({
    status: 404,
    body: { message: expect.stringContaining("networking.k8s.io/v1") },
  });
});

test("a Pod on a node is removed when its grace period ends", async () => {
  const { send, store } = await serve();
  await send("POST", pods, { metadata: { name: "a" }, spec: { ...podSpec(), nodeName: "a" } });
  await send("DELETE", `${pods}/a?gracePeriodSeconds=1`);
  expect(store.resourceCount()).toBe(1);
  await expect.poll(() => store.resourceCount(), { timeout: 20_000 }).toBe(0);
});

test("a manifest is not indented if that would exceed the store's limit", async () => {
  await using store = await createInMemoryBackend({ capabilities: { maxBodyBytes: 3_000 } });
  const { send } = await serve({}, store);
  const data = Object.fromEntries(Array.from({ length: 100 }, (_, index) => [`k${index}`, ""]));
  expect((await send("POST", configMaps, configMap("a", data))).status).toBe(201);
});

test("a system that manages only the status supplies it, and the rest is simulated", async () => {
  const kinds = [{ kind: "Pod", managed: "status" }, { kind: "*" }] as const;
  await using plain = await createInMemoryBackend();
  let phase = "Pending";
  const declared = wrapBackend(plain, { capabilities: { ...plain.capabilities, kinds } });
  const store = wrapBackend(declared, {
    live: async (ref) => ({
      ref,
      ready: null,
      reason: null,
      object: { status: { phase } },
    }),
  });
  const client = new Client((await serve({}, store)).face);
  await client.ok("POST", pods, { metadata: { name: "a" }, spec: { ...podSpec(), nodeName: "a" } });
  phase = "Running";
  expect(
    (await client.ok("GET", `${pods}?fieldSelector=status.phase=Running`))["items"],
  ).toMatchObject([{ spec: { restartPolicy: "Always" }, status: { phase } }]);
  expect((await client.patch(`${pods}/a/status`, { status: { phase } })).status).toBe(405);
  await client.ok("DELETE", `${pods}/a`);
  expect(plain.resourceCount()).toBe(0);
});

test("the kubeconfig names the store's default namespace", async () => {
  await using plain = await createInMemoryBackend();
  const capabilities = { ...plain.capabilities, defaultNamespace: "team" };
  const { face } = await serve({}, wrapBackend(plain, { capabilities }));
  expect(JSON.parse(face.kubeconfig).contexts[0].context.namespace).toBe("team");
});
