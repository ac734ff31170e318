/** kubectl commands whose output cannot be compared with a real server's. */

import { spawn } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { createFsBackend } from "@engenho/backend-fs";
import { kubectl, serverForTests } from "@engenho/testbed";
import { describe, expect, onTestFinished, test } from "vitest";
import { Shell } from "./alike/run-commands.ts";
import { configMap, manifest, serve } from "./support.ts";

const client = await serverForTests(kubectl);

async function openShell(kubeconfig: string): Promise<Shell> {
  const shell = await Shell.open(client?.path ?? "", kubeconfig);
  onTestFinished(() => shell[Symbol.asyncDispose]());
  return shell;
}

describe.skipIf(client === undefined)("kubectl", () => {
  test("get --watch shows writes made directly to the store", async () => {
    const { store, face } = await serve();
    const shell = await openShell(face.kubeconfig);
    await store.apply("json", manifest(configMap("a")));
    const args = ["get", "configmaps", "--watch", "--output", "name"];
    const child = spawn(client?.path ?? "", args, {
      env: shell.environment,
      stdio: ["ignore", "pipe", "inherit"],
    });
    onTestFinished(() => void child.kill("SIGKILL"));
    const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
    expect((await lines.next()).value).toBe("configmap/a");
    await store.apply("json", manifest(configMap("b")));
    expect((await lines.next()).value).toBe("configmap/b");
  });

  test("explain names fields and their types", async () => {
    const { face } = await serve();
    const shell = await openShell(face.kubeconfig);
    expect(await shell.run("kubectl explain deployment.spec")).toContain("replicas\t<integer>");
  });

  test("delete --filename succeeds for a namespace together with its objects", async () => {
    const root = await mkdtemp(join(tmpdir(), "engenho-face-"));
    onTestFinished(() => rm(root, { recursive: true }));
    const store = await createFsBackend({ root });
    onTestFinished(() => store.close());
    const { face } = await serve({}, store);
    const shell = await openShell(face.kubeconfig);
    const objects = [
      { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } },
      { ...configMap("a"), metadata: { name: "a", namespace: "shop" } },
    ];
    const items = { apiVersion: "v1", kind: "List", items: objects };
    await writeFile(join(shell.directory, "all.json"), JSON.stringify(items));
    expect(await shell.run("kubectl apply -f all.json")).toContain("exit 0");
    expect(store.resourceCount()).toBe(2);
    expect(await shell.run("kubectl delete -f all.json")).toContain("exit 0");
    expect(store.resourceCount()).toBe(0);
  });
});
