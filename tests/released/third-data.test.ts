/** The current code opens what the third release stored through `serve`, and shows the same objects. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { openStore } from "@engenho/cli";
import { createKubeApi } from "@engenho/kube-face";
import { createInMemoryBackend } from "@engenho/sdk";
import { expect, onTestFinished, test } from "vitest";
import { directoryWith, expectShown, expectSnapshot } from "./recorded-data.ts";

const third = join(import.meta.dirname, "003-1e87bca0");
const backends = [`sqlite=${third}/programs/plugin.ts`, `py=${third}/programs/driver.py`];
const readRecord = (name: string) =>
  JSON.parse(readFileSync(join(third, `data/${name}.json`), "utf8"));

function openRecord(name: string) {
  const { address, files } = readRecord(name);
  return openStore(address.replace("./", `${directoryWith(files)}/`), { create: false, backends });
}

async function servedDirectory() {
  const store = await openRecord("served");
  const api = await createKubeApi(store);
  onTestFinished(async () => {
    await api.close();
    await store.close();
  });
  return async (method: string, path: string, type: string, object: object) => {
    const headers = { "content-type": `application/${type}` };
    const response = await api.fetch(path, { method, headers, body: JSON.stringify(object) });
    return { status: response.status, object: await response.json() };
  };
}

test.each(["served", "plugin", "program"])("%s: reading changes nothing", async (name) => {
  const { shown, snapshot } = readRecord(name);
  await using store = await openRecord(name);
  await expectShown(store, shown);
  await expectSnapshot(store, Buffer.from(snapshot, "base64"));
});

test("a snapshot restores the same objects", async () => {
  const { shown, snapshot } = readRecord("served");
  await using store = await createInMemoryBackend();
  await store.restore(Buffer.from(snapshot, "base64"));
  await expectShown(store, shown);
});

test("fields keep their managers", async () => {
  const request = await servedDirectory();
  const path = "/api/v1/namespaces/shop/configmaps/settings?fieldManager=alpha";
  const apply = (data: object) =>
    request("PATCH", path, "apply-patch+yaml", {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: "settings" },
      data,
    });
  expect(await apply({ b: "taken from beta" })).toMatchObject({ status: 409 });
  expect((await apply({})).object).toHaveProperty("data", { b: "2" });
});

test("Services keep their addresses and ports through a write", async () => {
  const request = await servedDirectory();
  const services = Object.entries<{ spec: object }>(readRecord("served").shown).filter(([path]) =>
    path.includes("/services/"),
  );
  expect(services).toHaveLength(5);
  for (const [path, { spec }] of services) {
    const patch = { metadata: { labels: { edited: "yes" } } };
    expect(await request("PATCH", path, "merge-patch+json", patch), path).toMatchObject({
      status: 200,
      object: { spec },
    });
  }
});
