/** Real Kubernetes goes on after a takeover of a store that has a damaged manifest. */

import { readFile } from "node:fs/promises";
import { encodeEnvelope } from "@engenho/sdk";
import {
  findServer,
  kubeApiserver,
  kubeControllerManager,
  openWorkspace,
  postgres,
  serverForTests,
  startControllers,
  startControlPlaneOn,
  startPostgres,
} from "@engenho/testbed";
import { expect, test } from "vitest";
import { openStore } from "../src/index.ts";
import { Api, patiently, startFace } from "./real-plane.ts";
import { configMap, engenho, fileWith } from "./support.ts";

const servers = await Promise.all(
  [kubeApiserver, kubeControllerManager, postgres].map((kind) => serverForTests(kind)),
);
const configMaps = "/api/v1/namespaces/default/configmaps";
const secrets = "/api/v1/namespaces/default/secrets";

function secretOwnedBy(kind: string, name: string, uid: string) {
  const ownerReferences = [{ apiVersion: "v1", kind, name, uid }];
  return { metadata: { name: `of-${name}`, ownerReferences } };
}

test.skipIf(servers.includes(undefined))(
  "a damaged ConfigMap fails only its own kind, keeps its dependent, and can be repaired",
  { timeout: 900_000 },
  async () => {
    await using workspace = await openWorkspace();
    await using database = await startPostgres(await findServer(postgres));
    const args = [database.address, "--protocol=etcd", "--port=0"];
    const active = await startFace(workspace, args);
    const standby = await startFace(workspace, [...args, "--standby"]);
    await using plane = await startControlPlaneOn(standby.flags, {
      server: await findServer(kubeApiserver),
    });
    await using _ = await startControllers(
      await findServer(kubeControllerManager),
      await readFile(plane.kubeconfig, "utf8"),
      ["--controllers=garbagecollector"],
    );
    const api = new Api(plane, plane.token);
    const statusOf = (path: string) => async () => (await api.send("GET", path)).code;
    /** Proves that the garbage collector is at work. */
    const collectOrphan = async () => {
      await api.create(secrets, secretOwnedBy("Secret", "missing", crypto.randomUUID()));
      await expect.poll(statusOf(`${secrets}/of-missing`), patiently).toBe(404);
    };
    await expect.poll(statusOf("/api/v1/namespaces/default"), patiently).toBe(200);
    const { uid } = (await api.create(configMaps, { metadata: { name: "owner" } })).metadata;
    await api.create(secrets, secretOwnedBy("ConfigMap", "owner", uid));
    await collectOrphan();

    {
      await using store = await openStore(database.address);
      const ref = { kind: "ConfigMap", namespace: "default", name: "owner" };
      await store.apply(
        "native",
        encodeEnvelope({ ref, format: "json", payload: Buffer.from("{") }),
      );
    }
    active.process.signal("SIGTERM");
    await active.process.ended;
    await expect.poll(statusOf(`${configMaps}/owner`), patiently).toBe(500);
    await expect.poll(statusOf(secrets), patiently).toBe(200);
    await collectOrphan();
    expect(await statusOf(configMaps)()).not.toBe(200);
    expect(await api.names(secrets)).toEqual(["of-owner"]);

    const manifest = await fileWith("owner.yaml", configMap("owner"));
    expect(await engenho("apply", "-f", manifest, "-s", database.address)).toMatchObject({
      status: 0,
    });
    await expect.poll(() => api.names(configMaps), patiently).toEqual(["owner"]);
    expect((await api.get(`${configMaps}/owner`)).metadata.uid).toBe(uid);
    await collectOrphan();
    expect(await api.names(secrets)).toEqual(["of-owner"]);
  },
);
