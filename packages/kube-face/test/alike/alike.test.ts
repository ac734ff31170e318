/**
 * kubectl prints the same for this server, over each kind of store, as for a real kube-apiserver.
 */

import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createFsBackend } from "@engenho/backend-fs";
import { createRaftBackend } from "@engenho/backend-raft";
import { mix } from "@engenho/faces";
import { createInMemoryBackend, type StoreBackend } from "@engenho/sdk";
import { etcd, kubeApiserver, kubectl, serverForTests, startControlPlane } from "@engenho/testbed";
import { describe, expect, onTestFinished, test } from "vitest";
import { createKubeFace } from "../../src/index.ts";
import { Shell } from "./run-commands.ts";

const client = await serverForTests(kubectl);
const server = await serverForTests(kubeApiserver);
const store = await serverForTests(etcd);

const defaultNamespace = "default";
const isSoak = process.env["SOAK"] === "true";

function closedLater<Thing extends AsyncDisposable>(thing: Thing): Thing {
  onTestFinished(async () => thing[Symbol.asyncDispose]());
  return thing;
}

type OpenStores = (endpoints: readonly string[]) => Promise<Record<string, StoreBackend>>;

const inMemory: OpenStores = async () => ({
  memory: await createInMemoryBackend({ defaultNamespace }),
});

const everyStore: OpenStores = async (endpoints) => {
  const place = await mkdtemp(join(tmpdir(), "engenho-face-"));
  onTestFinished(() => rm(place, { recursive: true, force: true }));
  const directory = (name: string) =>
    createFsBackend({ root: join(place, name), defaultNamespace });
  const cluster = (prefix: string) => createRaftBackend({ endpoints, prefix, defaultNamespace });
  return {
    // The mix already covers all three, so they run alone only in the soak.
    ...(isSoak && {
      memory: await createInMemoryBackend({ defaultNamespace }),
      directory: await directory("alone"),
      etcd: await cluster("alone"),
    }),
    mix: await mix({
      routes: [
        { kinds: ["ConfigMap"], backend: await createInMemoryBackend({ defaultNamespace }) },
        { kinds: ["Deployment", "Secret"], backend: await cluster("part") },
      ],
      otherwise: await directory("part"),
      defaultNamespace,
    }),
  };
};

const fewStores = isSoak ? everyStore : inMemory;

/*
 * A script has one command a line. `# differs: why` marks one that is known to print something
 * else. `await` marks one that is not compared but repeated until it succeeds: the real server
 * publishes a new kind in the background. Scripts do not show the events of Services, because the
 * real server's address controller writes some when its own cache is late.
 */
describe.skipIf(!client || !server || !store)("kubectl on a face", () => {
  test.each([
    { script: "commands.txt", alike: 81, namespace: "shop", openStores: everyStore },
    { script: "everyday.txt", alike: 118, namespace: "team", openStores: fewStores },
    { script: "changes.txt", alike: 85, namespace: "blog", openStores: fewStores },
  ])(
    "prints the same as on a kube-apiserver for $alike commands of $script",
    { timeout: 600_000 },
    async ({ script, alike, namespace, openStores }) => {
      if (!client || !server || !store) return;
      const plane = closedLater(await startControlPlane({ server, etcd: store }));
      const openShell = async (kubeconfig: string) =>
        closedLater(await Shell.open(client.path, kubeconfig, namespace));
      const real = await openShell(await readFile(plane.kubeconfig, "utf8"));
      const faces = new Map<string, Shell>();
      for (const [name, backend] of Object.entries(await openStores(plane.etcd.endpoints))) {
        const { kubeconfig } = closedLater(await createKubeFace(closedLater(backend)));
        faces.set(name, await openShell(kubeconfig));
      }
      const shells = [real, ...faces.values()];
      const text = await readFile(join(import.meta.dirname, script), "utf8");
      const surprises: Record<string, unknown>[] = [];
      let count = 0;
      for (const command of text.split("\n").filter((line) => /^[^#]/.test(line))) {
        if (command.startsWith("await ")) {
          const loop = `${command.replace("await", "until")}; do sleep 0.1; done`;
          await Promise.all(shells.map((shell) => shell.run(loop)));
          continue;
        }
        const isAlike = !command.includes("# differs:");
        if (isAlike) count++;
        const [expected, ...shown] = await Promise.all(
          shells.map((shell) => shell.masked(command)),
        );
        for (const [index, face] of [...faces.keys()].entries()) {
          if ((shown[index] === expected) !== isAlike)
            surprises.push({ command, face, shown: shown[index], expected });
        }
      }
      expect(surprises).toEqual([]);
      expect(count).toBe(alike);
    },
  );
});
