/** A write keeps the stored fields that the API does not know. */

import { expect, test } from "vitest";
import { parseJson } from "../src/values/json.ts";
import { applyPatch, jsonPatch, manifest, mergePatch, serve, strategicPatch } from "./support.ts";

const path = "/apis/apps/v1/namespaces/default/deployments/web";
const labels = { app: "web" };
const container = { name: "web", image: "web:1", warmUp: { seconds: 3, steps: [null] } };
const identity = { apiVersion: "apps/v1", kind: "Deployment" };
const newer = {
  ...identity,
  metadata: { name: "web", namespace: "default", region: "north" },
  spec: {
    pace: "slow",
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [container] } },
  },
  status: { warmReplicas: 1 },
};

async function serveNewer() {
  const { store, send } = await serve();
  const ref = { kind: "Deployment", namespace: "default", name: "web" };
  await store.apply("json", manifest(newer));
  const stored = async () =>
    parseJson(new TextDecoder().decode((await store.get(ref, "json")).body));
  return { send, stored };
}

const strict = "?fieldValidation=Strict&fieldManager=test";
const label = { metadata: { name: "web", labels } };

test.each([
  ["merge patch", "", mergePatch, label],
  ["strategic merge patch", "", strategicPatch, label],
  ["JSON patch", "", jsonPatch, [{ op: "add", path: "/metadata/labels", value: labels }]],
  ["server-side apply", "", applyPatch, { ...identity, ...label }],
  ["patch of the scale", "/scale", mergePatch, { spec: { replicas: 2 } }],
  ["patch of the status", "/status", mergePatch, { status: { replicas: 2 } }],
])("a %s keeps unknown fields", async (_, subresource, type, patch) => {
  const { send, stored } = await serveNewer();
  expect((await send("PATCH", path + subresource + strict, patch, type)).status).toBe(200);
  expect(await stored()).toMatchObject(newer);
  expect(await stored()).not.toEqual(newer);
});

test("an update keeps the unknown fields that it sends back", async () => {
  const { send, stored } = await serveNewer();
  const { body } = await send("GET", path);
  expect(
    (await send("PUT", path + strict, { ...body, metadata: { ...newer.metadata, labels } })).status,
  ).toBe(200);
  expect(await stored()).toMatchObject(newer);
});

test("an unknown field moves with its item", async () => {
  const { send, stored } = await serveNewer();
  const value = { name: "first", image: "first:1" };
  await send(
    "PATCH",
    path,
    [{ op: "add", path: "/spec/template/spec/containers/0", value }],
    jsonPatch,
  );
  expect(await stored()).toHaveProperty("spec.template.spec.containers", [
    expect.not.objectContaining({ warmUp: container.warmUp }),
    expect.objectContaining(container),
  ]);
});

test("a patch can change or remove an unknown field, but cannot add one", async () => {
  const { send, stored } = await serveNewer();
  expect((await send("PATCH", path + strict, { spec: { speed: 1 } }, mergePatch)).status).toBe(422);
  const patch = { metadata: { region: null }, spec: { pace: "fast", speed: 1 } };
  expect((await send("PATCH", path, patch, mergePatch)).status).toBe(200);
  expect(await stored()).toHaveProperty("spec.pace", "fast");
  expect(await stored()).not.toHaveProperty("spec.speed");
  expect(await stored()).not.toHaveProperty("metadata.region");
});
