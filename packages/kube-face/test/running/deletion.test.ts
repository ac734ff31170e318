/** Deleting Pods that a backend runs. */

import { expect, test } from "vitest";
import { textAt } from "../../src/values/read.ts";
import { type Client, deployment, deployments, pods, podSpec } from "../parity/client.ts";
import { watch } from "../support.ts";
import { serveRunner } from "./pod-runner.ts";

const path = `${pods}/a`;
const terminating = { metadata: { deletionTimestamp: expect.any(String) } };
const soon = { timeout: 30_000 };

function pod(metadata: object = {}): object {
  return { metadata: { name: "a", ...metadata }, spec: podSpec() };
}

async function expectGone(client: Client, at: string): Promise<void> {
  await expect.poll(async () => (await client.send("GET", at)).status, soon).toBe(404);
}

test("a Pod is terminating until it has stopped", async () => {
  const { runner, face, client } = await serveRunner();
  await client.ok("POST", pods, pod());
  const next = await watch(face, `${pods}?watch=true`);
  await next();
  expect(await client.ok("DELETE", path)).toMatchObject(terminating);
  expect(await next()).toMatchObject({ type: "MODIFIED", object: terminating });
  expect((await client.send("POST", pods, pod())).body["reason"]).toBe("AlreadyExists");
  runner.finishStopping();
  expect((await next()).type).toBe("DELETED");
});

test("a later delete can shorten the grace period, but not extend it", async () => {
  const { runner, client } = await serveRunner();
  await client.ok("POST", pods, pod());
  for (const gracePeriodSeconds of [600, undefined, 900, -5, 0])
    expect(await client.ok("DELETE", path, { gracePeriodSeconds })).toMatchObject(terminating);
  expect(runner.gracePeriods).toEqual([600, 1, 0]);
});

test("no write starts a terminating Pod again, even after a restart of the server", async () => {
  const first = await serveRunner();
  await first.client.ok("POST", pods, pod());
  await first.client.ok("DELETE", path);
  await first.face.close();
  await first.store.close();

  const { runner, client } = await serveRunner(first.runner);
  expect((await client.patch(path, { metadata: { labels: { a: "b" } } })).status).toBe(409);
  expect((await client.patch(path, {})).status).toBe(200);
  expect(await client.ok("GET", path)).toMatchObject(terminating);
  // The new server repeats the delete, so that the store notices its end.
  await expect.poll(() => runner.gracePeriods.length, soon).toBe(2);
  runner.finishStopping();
  await expectGone(client, path);
});

test("a Pod with a finalizer is marked, and gets the rest of its grace period when the finalizer is gone", async () => {
  const { runner, client } = await serveRunner();
  await client.ok("POST", pods, pod({ finalizers: ["example.com/hold"] }));
  const marked = await client.ok("DELETE", path, { gracePeriodSeconds: 600 });
  expect(marked).toMatchObject({ metadata: { deletionGracePeriodSeconds: 600 } });
  expect((await client.patch(path, { metadata: { labels: { a: "b" } } })).status).toBe(200);
  expect(runner.gracePeriods).toEqual([]);
  expect((await client.patch(path, { metadata: { finalizers: null } })).status).toBe(200);
  expect(runner.gracePeriods).toEqual([
    expect.toSatisfy((seconds) => seconds > 500 && seconds <= 600),
  ]);
  expect((await client.ok("GET", path))["metadata"]).not.toHaveProperty("finalizers");
  runner.finishStopping();
  await expectGone(client, path);
});

test.each([
  ["DELETE", pods, { gracePeriodSeconds: 700 }],
  ["POST", `${path}/eviction`, { deleteOptions: { gracePeriodSeconds: 700 } }],
])("%s %s passes on its grace period", async (method, at, body) => {
  const { runner, client } = await serveRunner();
  await client.ok("POST", pods, pod());
  await client.ok(method, at, body);
  expect(runner.gracePeriods).toEqual([700]);
  expect(await client.ok("GET", path)).toMatchObject(terminating);
});

test("a namespace gives its Pods their grace period, and waits for them", async () => {
  const { runner, client } = await serveRunner();
  const namespace = `/api/v1/namespaces/${await client.newNamespace()}`;
  await client.ok("POST", `${namespace}/pods`, pod());
  await client.ok("DELETE", namespace);
  await expect.poll(() => runner.gracePeriods, soon).toEqual([undefined]);
  expect(await client.ok("GET", namespace)).toMatchObject(terminating);
  runner.finishStopping();
  await expectGone(client, namespace);
});

test("a foreground deletion waits for the Pods of the owner", async () => {
  const { runner, client } = await serveRunner();
  const uid = textAt(await client.ok("POST", deployments, deployment("web")), "metadata", "uid");
  const owner = {
    apiVersion: "apps/v1",
    kind: "Deployment",
    name: "web",
    uid,
    blockOwnerDeletion: true,
  };
  await client.ok("POST", pods, pod({ ownerReferences: [owner] }));
  await client.ok("DELETE", `${deployments}/web`, { propagationPolicy: "Foreground" });
  await expect.poll(() => runner.gracePeriods[0], soon).toBeGreaterThan(0);
  expect(await client.ok("GET", `${deployments}/web`)).toMatchObject(terminating);
  runner.finishStopping();
  await expectGone(client, `${deployments}/web`);
});
