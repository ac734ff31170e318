/** Files with the names of units, on stores that do not run units. */

import fs from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findPlainManifest } from "../src/files/plain-manifests.ts";
import { directoryWith, engenho } from "./support.ts";

const unit = "[Service]\nExecStart=/bin/true\n";
const service =
  "{ apiVersion: v1, kind: Service, metadata: { name: web }, spec: { ports: [{ port: 80 }] } }";
const configMap = "{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }";

test("a manifest is read as one, even under the name of a unit", async () => {
  const file = join(await directoryWith({ "web.service": service }), "web.service");
  expect(await engenho("apply", "-f", file, "-s", "memory:")).toMatchObject({
    status: 0,
    stdout: "service/web created",
  });
});

test("units in a directory are skipped by apply, delete and a cluster file", async () => {
  const root = await directoryWith({
    "app/a.yaml": configMap,
    "app/node.service": unit,
    "app/node.service.d/wait.socket.first.conf": unit,
    "app/node.service.d/notes.yaml": "not a manifest",
    "app/web.service": service,
    "app/x.swap": "[Swap]\nWhat=/x\n",
    "app/y.swap": "\0",
    "cluster.yaml": `faces: [{ name: a, protocol: systemd, store: "memory:", manifests: [app] }]`,
  });
  const app = join(root, "app");
  fs.symlinkSync("../none/gone.service", join(app, "gone.service"));
  const run = (verb: string) => engenho(verb, "-f", app, "-s", join(root, "store"));
  expect(await run("apply")).toMatchObject({
    status: 0,
    stdout: "configmap/a created",
    stderr: expect.stringContaining("node.service"),
  });
  expect(await run("delete")).toMatchObject({ status: 0, stdout: "configmap/a deleted" });
  expect(await engenho("serve", join(root, "cluster.yaml"))).toMatchObject({
    status: 0,
    stderr: expect.stringContaining("has 1 resource"),
  });
});

test("a directory with nothing but skipped units is an error, and a named unit is stored", async () => {
  const app = await directoryWith({ "node.service": unit });
  expect((await engenho("apply", "-f", app, "-s", "memory:")).status).toBe(1);
  expect((await engenho("apply", "-f", join(app, "node.service"), "-s", "memory:")).status).toBe(0);
});

test("a unit file does not make a directory look like one of manifests", async () => {
  expect(await findPlainManifest(await directoryWith({ "engenho.service": unit }))).toBeUndefined();
});

test.for(["wait.socket.first.conf", "timer.a.conf"])(
  "a drop-in whose name would move it to another unit is refused: %s",
  async (name) => {
    const path = `web.service.d/${name}`;
    const file = join(await directoryWith({ [path]: "[Unit]\n" }), path);
    expect(await engenho("apply", "-f", file, "-s", "memory:")).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("rename"),
    });
  },
);

test("a unit's full name in the place of a kind gives a hint", async () => {
  const { stderr } = await engenho("get", "my.web.service", "-s", "memory:");
  expect(stderr).toContain("services.systemd my.web");
});
