/** The command as a real process: with kubectl, with Ctrl-C, and with etcd. */

import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { createRaftBackend } from "@engenho/backend-raft";
import { etcd, kubectl, serverForTests, startEtcd } from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";
import { bin, engenho, temporaryDirectory } from "./support.ts";

const client = await serverForTests(kubectl);
const server = await serverForTests(etcd);
const manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings }\n";

test.skipIf(client === undefined).each(["--host=127.0.0.1", "--secure"])(
  "kubectl works on a directory served with %s",
  async (flag) => {
    const place = await temporaryDirectory();
    await writeFile(join(place, "settings.yaml"), manifest);
    const child = spawn(
      process.execPath,
      [bin, "serve", "./data", "--port", "0", "-f", "settings.yaml", flag],
      { cwd: place, stdio: ["ignore", "pipe", "inherit"], env: { ...process.env, TMPDIR: place } },
    );
    onTestFinished(() => void child.kill("SIGKILL"));
    const ended = new Promise((resolve) => child.once("exit", resolve));
    const line = await createInterface(child.stdout)[Symbol.asyncIterator]().next();
    const [, kubeconfig = ""] = /^export KUBECONFIG=(.*)$/.exec(line.value ?? "") ?? [];
    const env = { PATH: process.env["PATH"], HOME: place, KUBECONFIG: kubeconfig };
    const run = promisify(execFile);
    const { stdout } = await run(client?.path ?? "", ["get", "configmaps", "-o", "name"], { env });
    expect(stdout).toBe("configmap/settings\n");
    child.kill("SIGINT");
    expect(await ended).toBe(0);
    expect(existsSync(kubeconfig)).toBe(false);
  },
);

test("Ctrl-C terminates a waiting delete without reporting success", async () => {
  const place = await temporaryDirectory();
  const held = manifest.replace("settings", "settings, finalizers: [example.com/hold]");
  await writeFile(join(place, "settings.yaml"), held);
  const store = join(place, "data");
  await engenho("apply", "-f", join(place, "settings.yaml"), "-s", store);
  const args = [bin, "delete", "configmap", "settings", "-s", store];
  const child = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
  onTestFinished(() => void child.kill("SIGKILL"));
  const ended = once(child, "exit");
  await once(child.stdout, "data");
  child.kill("SIGINT");
  expect(await ended).toEqual([null, "SIGINT"]);
});

test.skipIf(server === undefined)("a directory is copied to etcd, and back", async () => {
  if (server === undefined) return;
  await using cluster = await startEtcd({ server });
  const place = await temporaryDirectory();
  const file = join(place, "settings.yaml");
  await writeFile(file, manifest);
  const store = join(place, "data");
  expect(await engenho("apply", "-f", file, "-s", store)).toMatchObject({ status: 0 });
  const endpoints = cluster.endpoints;
  const hosts = endpoints.map((endpoint) => new URL(endpoint).host).join(",");
  expect(await engenho("copy", store, `etcd://${hosts}/shop`)).toMatchObject({ status: 0 });
  await using copied = await createRaftBackend({ endpoints, prefix: "shop" });
  expect(copied.resourceCount()).toBe(1);
  const back = join(place, "back");
  expect(await engenho("copy", `etcd://${hosts}/shop`, back)).toMatchObject({ status: 0 });
  expect((await engenho("get", "cm", "-o", "name", "-s", back)).stdout).toBe("configmap/settings");
});
