/** What a backend refuses or warns about, and workloads whose Pods would not run. */

import { expect, test } from "vitest";
import { Client, deployment, deployments, pods, podSpec } from "../parity/client.ts";
import { serve } from "../support.ts";
import { PodRunner, serveRunner } from "./pod-runner.ts";

const refusedSpec = { ...podSpec(), hostIPC: true, hostUsers: true };

test.each(["", "?dryRun=All"])(
  "a refusal names every field, with the query '%s'",
  async (query) => {
    const { client } = await serveRunner();
    expect(
      await client.send("POST", pods + query, { metadata: { name: "a" }, spec: refusedSpec }),
    ).toMatchObject({
      status: 422,
      body: {
        reason: "Invalid",
        message: 'Pod "a" is invalid: not supported: spec.hostIPC, spec.hostUsers',
      },
    });
  },
);

test.each([
  ["", 1],
  ["?dryRun=All", 0],
])("a warning stays one header of text, with the query '%s'", async (query, stored) => {
  const { store, client } = await serveRunner();
  const spec = { ...podSpec(), dnsConfig: { options: [{ name: 'größe "x"\\\r\nset-cookie: a' }] } };
  const { status, warnings } = await client.send("POST", pods + query, {
    metadata: { name: "a" },
    spec,
  });
  expect(status).toBe(201);
  expect(warnings.map((one) => Buffer.from(one, "latin1").toString())).toEqual([
    String.raw`299 - "größe \"x\"\\??set-cookie: a"`,
  ]);
  expect(store.resourceCount()).toBe(stored);
});

test("a Deployment whose Pods would be refused is stored with a warning", async () => {
  const { store, client } = await serveRunner();
  const template = { metadata: { labels: { app: "web" } }, spec: refusedSpec };
  const { status, warnings } = await client.send(
    "POST",
    deployments,
    deployment("web", { template }),
  );
  expect(status).toBe(201);
  expect(warnings[0]).toMatch(/will be refused.*spec.hostIPC, spec.hostUsers/);
  expect(await store.kinds?.()).toEqual(["Deployment"]);
});

test("a missing controller is reported once, and again after one has left", async () => {
  const reported: string[] = [];
  const { face, client } = await serveRunner(new PodRunner(), {
    onMissingController: (kind) => void reported.push(kind),
  });
  let count = 0;
  const create = async () =>
    (await client.send("POST", deployments, deployment(`web${++count}`))).warnings;
  const watchAs = (agent: string) =>
    fetch(`${face.url}${deployments}?watch=true`, { headers: { "user-agent": agent } });
  const missing = [expect.stringContaining("kube-controller-manager")];

  const kubectl = await watchAs("kubectl/v1.35.0");
  expect([await create(), await create()]).toEqual([missing, missing]);
  expect(reported).toEqual(["Deployment"]);
  const controller = await watchAs("kube-controller-manager/v1.35.0");
  expect(await create()).toEqual([]);
  await Promise.all([kubectl.body?.cancel(), controller.body?.cancel()]);
  await expect.poll(create, { timeout: 30_000 }).toEqual(missing);
  expect(reported).toHaveLength(2);
});

test("a store that runs no Pods has no such warnings", async () => {
  const client = new Client((await serve()).face);
  expect((await client.send("POST", deployments, deployment("web"))).warnings).toEqual([]);
});
