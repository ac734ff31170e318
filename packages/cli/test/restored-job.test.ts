/** With the real controllers, a finished Job that comes back from a backup does not run again. */

import { readFile, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import {
  findServer,
  kubeApiserver,
  kubeControllerManager,
  openWorkspace,
  serverForTests,
  startControllers,
  startControlPlaneOn,
} from "@engenho/testbed";
import { expect, test } from "vitest";
import { Api, patiently, startFace } from "./real-plane.ts";
import { engenho, fileWith } from "./support.ts";

const servers = await Promise.all(
  [kubeApiserver, kubeControllerManager].map((kind) => serverForTests(kind)),
);
const namespaces = "/api/v1/namespaces";
const jobs = "/apis/batch/v1/namespaces/default/jobs";
const pods = "/api/v1/namespaces/default/pods";

function job(name: string) {
  const spec = { restartPolicy: "Never", containers: [{ name: "main", image: "busybox" }] };
  return { metadata: { name }, spec: { template: { spec } } };
}

/** Runs Kubernetes on a cluster file while `use` runs. */
async function withCluster(file: string, use: (api: Api) => Promise<void>): Promise<void> {
  await using workspace = await openWorkspace();
  const face = await startFace(workspace, [file]);
  await using plane = await startControlPlaneOn(face.flags, {
    server: await findServer(kubeApiserver),
  });
  await using _ = await startControllers(
    await findServer(kubeControllerManager),
    await readFile(plane.kubeconfig, "utf8"),
    [
      "--controllers=job,serviceaccount",
      // With one worker, Jobs are handled in the order in which they were seen.
      "--concurrent-job-syncs=1",
    ],
  );
  const api = new Api(plane, plane.token);
  const account = "/api/v1/namespaces/default/serviceaccounts/default";
  await expect.poll(async () => (await api.send("GET", account)).code, patiently).toBe(200);
  await use(api);
}

test.skipIf(servers.includes(undefined))(
  "the manual's recipe starts no Pod, and a Namespace that was being deleted accepts objects",
  { timeout: 900_000 },
  async () => {
    const store = { routes: [{ kinds: ["Job"], store: "./jobs" }], otherwise: "./rest" };
    const file = await fileWith(
      "mix.yaml",
      JSON.stringify({ faces: [{ name: "shop", protocol: "etcd", port: 0, store }] }),
    );
    const path = (name: string): string => join(dirname(file), name);
    await withCluster(file, async (api) => {
      await api.create(jobs, job("migrate"));
      await expect.poll(() => api.names(pods), patiently).toHaveLength(1);
      const [pod] = await api.names(pods);
      await api.send("PATCH", `${pods}/${pod}/status`, { status: { phase: "Succeeded" } });
      await expect
        .poll(async () => JSON.stringify(await api.get(`${jobs}/migrate`)), patiently)
        .toContain('"type":"Complete"');
      await api.send("DELETE", `${pods}/${pod}`);
      await expect.poll(() => api.names(pods), patiently).toEqual([]);
      // No controller finishes this deletion.
      await api.create(namespaces, { metadata: { name: "shop" } });
      await api.send("DELETE", `${namespaces}/shop`);
    });

    const succeed = async (...args: readonly string[]): Promise<string> => {
      const { status, stdout, stderr } = await engenho(...args);
      expect(status, stderr).toBe(0);
      return stdout;
    };
    await succeed("snapshot", file, path("shop.snapshot"));
    await rm(path("jobs"), { recursive: true });
    await succeed("forget", file, "./jobs");
    await succeed("restore", path("saved"), path("shop.snapshot"));
    const saved = await succeed("get", "jobs", "-A", "-o", "yaml", "-s", path("saved"));
    await succeed("apply", "-f", await fileWith("jobs.yaml", saved), "-s", file);
    const shop = await succeed("get", "namespace", "shop", "-o", "yaml", "-s", path("saved"));
    expect(shop).toContain("phase: Terminating");
    await rm(path("rest/Namespace/_cluster/shop.envelope"));
    await succeed("apply", "-f", await fileWith("shop.yaml", shop), "-s", file);

    await withCluster(file, async (api) => {
      await api.create(`${namespaces}/shop/configmaps`, { metadata: { name: "new" } });
      await api.create(jobs, job("witness"));
      const witness = expect.stringMatching(/^witness-/);
      await expect.poll(() => api.names(pods), patiently).toContainEqual(witness);
      expect(await api.names(pods)).toEqual([witness]);
      expect(await api.names(jobs)).toEqual(["migrate", "witness"]);
    });
  },
);
