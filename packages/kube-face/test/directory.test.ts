/** A served directory: concurrent writes, restarts, and damaged files. */

import { execFile } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { createFsBackend } from "@engenho/backend-fs";
import { kubectl, serverForTests } from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";
import { listAt, textAt } from "../src/values/read.ts";
import { applyPatch, configMap, configMaps, mergePatch, serve, watch } from "./support.ts";

const client = await serverForTests(kubectl);

async function servedDirectory() {
  const place = await mkdtemp(join(tmpdir(), "engenho-face-"));
  onTestFinished(() => rm(place, { recursive: true, force: true }));
  const root = join(place, "data");
  const start = async () => {
    const store = await createFsBackend({ root, defaultNamespace: "default" });
    onTestFinished(() => store.close());
    const served = await serve({}, store);
    return { ...served, stop: () => served.face.close().then(() => store.close()) };
  };
  return { place, root, start };
}

/** The ConfigMaps `a` and `b`, of which `a` is an empty file. */
async function damaged() {
  const { place, root, start } = await servedDirectory();
  const first = await start();
  for (const name of ["a", "b"]) await first.send("POST", configMaps, configMap(name));
  await first.stop();
  await writeFile(join(root, "ConfigMap/default/a.envelope"), "");
  return { place, ...(await start()) };
}

test("40 concurrent patches of one object all succeed", async () => {
  const { send } = await (await servedDirectory()).start();
  await send("POST", configMaps, configMap("a"));
  const patches = Array.from({ length: 40 }, (_, index) =>
    send("PATCH", `${configMaps}/a`, { data: { [`k${index}`]: "" } }, mergePatch),
  );
  expect(new Set((await Promise.all(patches)).map(({ status }) => status))).toEqual(new Set([200]));
  expect(Object.keys((await send("GET", `${configMaps}/a`)).body["data"] ?? {})).toHaveLength(40);
});

test("a watch from before a restart has expired, because files may have been removed since", async () => {
  const { root, start } = await servedDirectory();
  const first = await start();
  await first.send("POST", configMaps, configMap("a"));
  const version = textAt((await first.send("GET", configMaps)).body, "metadata", "resourceVersion");
  await first.stop();
  await rm(join(root, "ConfigMap/default/a.envelope"));
  const next = await watch(
    (await start()).face,
    `${configMaps}?watch=true&resourceVersion=${version}`,
  );
  expect(await next()).toMatchObject({ type: "ERROR", object: { code: 410 } });
});

test("a damaged file affects only its own object", async () => {
  const { face, send } = await damaged();
  expect((await send("GET", `${configMaps}/b`)).status).toBe(200);
  expect((await send("POST", configMaps, configMap("c"))).status).toBe(201);
  expect(listAt((await send("GET", configMaps)).body, "items")).toHaveLength(2);
  expect((await fetch(`${face.url}${configMaps}`)).headers.get("warning")).toContain("a.envelope");
  const namespace = "/api/v1/namespaces/empty";
  await send("POST", "/api/v1/namespaces", { metadata: { name: "empty" } });
  await send("DELETE", namespace);
  await expect
    .poll(async () => (await send("GET", namespace)).status, { timeout: 60_000 })
    .toBe(404);
});

test("only an apply or a delete replaces a damaged file", async () => {
  const { send, store } = await damaged();
  const path = `${configMaps}/a`;
  const refused = [
    await send("GET", path),
    await send("POST", configMaps, configMap("a")),
    await send("PATCH", path, { data: {} }, mergePatch),
  ];
  const message = expect.stringMatching(/a\.envelope.*apply or delete the object/);
  for (const { body } of refused) expect(body).toMatchObject({ code: 500, message });
  await send("DELETE", `${path}?dryRun=All`);
  await send("PATCH", `${path}?fieldManager=test&dryRun=All`, configMap("a"), applyPatch);
  expect(store.diagnostics().damaged).toHaveLength(1);
});

test.skipIf(client === undefined).each([
  ["apply -f a.json", 200],
  ["apply --server-side -f a.json", 200],
  ["delete configmap a", 404],
])("kubectl %s repairs a damaged file", async (command, status) => {
  const { place, face, send, store } = await damaged();
  await writeFile(join(place, "a.json"), JSON.stringify(configMap("a")));
  const args = ["--server", face.url, ...command.split(" ")];
  await promisify(execFile)(client?.path ?? "", args, { cwd: place, env: { HOME: place } });
  expect(store.diagnostics().damaged).toEqual([]);
  expect((await send("GET", `${configMaps}/a`)).status).toBe(status);
});
