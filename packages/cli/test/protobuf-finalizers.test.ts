/** The command deletes no object with finalizers that kube-apiserver has stored as protobuf. */

import { join } from "node:path";
import { createKubeApi } from "@engenho/kube-face";
import {
  kubeApiserver,
  openWorkspace,
  serverForTests,
  startControlPlaneOn,
} from "@engenho/testbed";
import { assert, expect, test } from "vitest";
import { openStore } from "../src/open/open-store.ts";
import { Api, startFace } from "./real-plane.ts";
import { engenho, filled } from "./support.ts";

const server = await serverForTests(kubeApiserver);

async function namesIn(address: string, namespace: string): Promise<readonly string[]> {
  await using store = await openStore(address);
  const { items } = await store.list("ConfigMap", namespace, "native");
  return items.map(({ ref }) => ref.name);
}

test.skipIf(server === undefined)(
  "a delete is refused before it removes anything, and works without finalizers",
  { timeout: 400_000 },
  async () => {
    assert(server !== undefined);
    await using workspace = await openWorkspace();
    const address = join(workspace.directory, "data");
    await filled(address, "{ apiVersion: v1, kind: Namespace, metadata: { name: readable } }");
    const face = await startFace(workspace, [address, "--protocol", "etcd", "--port", "0"]);
    {
      const flags = face.flags.filter((flag) => !flag.startsWith("--storage-media-type"));
      await using plane = await startControlPlaneOn(flags, { server });
      const api = new Api(plane, plane.token);
      await api.create("/api/v1/namespaces", { metadata: { name: "opaque" } });
      for (const namespace of ["readable", "opaque"]) {
        const path = `/api/v1/namespaces/${namespace}/configmaps`;
        await api.create(path, { metadata: { name: "free" } });
        await api.create(path, { metadata: { name: "held", finalizers: ["example.com/hold"] } });
      }
    }
    face.process.signal("SIGTERM");
    await face.process.ended;

    const refusal = {
      status: 1,
      stderr: expect.stringMatching(/"held".*finalizers.*kubectl delete/),
    };
    for (const target of [
      ["configmap", "held", "-n", "opaque"],
      ["namespace", "opaque"],
      ["namespace", "readable"],
    ])
      expect(await engenho("delete", ...target, "-s", address)).toMatchObject(refusal);
    {
      await using store = await openStore(address);
      const api = await createKubeApi(store);
      const all = await api.fetch("/api/v1/namespaces/opaque/configmaps", { method: "DELETE" });
      await api.close();
      expect(all.status).toBe(403);
    }
    for (const namespace of ["readable", "opaque"])
      expect(await namesIn(address, namespace)).toEqual(["free", "held"]);

    const deleted = await engenho("delete", "configmap", "free", "-n", "opaque", "-s", address);
    expect(deleted).toMatchObject({ status: 0, stderr: "" });
    expect(await namesIn(address, "opaque")).toEqual(["held"]);
  },
);
