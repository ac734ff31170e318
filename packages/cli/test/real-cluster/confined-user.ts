/** A read of what the user may not see fails, and all work in the user's own namespace goes on. */

import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { beforeAll, expect, test, vi } from "vitest";
import { openStore } from "../../src/index.ts";
import { fileWith } from "../support.ts";
import { type Cluster, eventually } from "./cluster.ts";
import { configMap, definition, manifest, namespace } from "./manifests.ts";

export function confinedUserTests(cluster: Cluster): void {
  const { others, isAlive, address, attempt, engenho, apply, directoryWith, serve } = cluster;
  const { environment } = cluster;
  const store = address("tenants", "tenant");
  const denied = { code: "permission_denied" };

  beforeAll(async () => {
    const kind = definition("Dial", "example.com").replace("plural:", "categories: [all], plural:");
    await others("create -f -", namespace("tenant") + namespace("neighbour") + kind);
    await others("wait --for condition=Established crd dials.example.com");
    await others("create rolebinding guest --clusterrole=admin --user=guest -n tenant");
    await vi.waitFor(() => others("auth can-i list secrets --as guest -n tenant"), eventually);
    await using all = await openStore(address("tenants"), { environment });
    for (const text of [
      configMap("name: mine, namespace: tenant"),
      configMap("name: theirs, namespace: neighbour"),
      manifest("example.com/v1", "Dial", "name: one, namespace: tenant"),
    ])
      await all.apply("yaml", Buffer.from(text));
  }, 600_000);

  test.for([
    ["get cm -n neighbour", "?namespaces=neighbour"],
    ["get cm theirs -n neighbour", "?namespaces=neighbour"],
    ["delete cm theirs -n neighbour", "?namespaces=neighbour"],
    ["get cm -A", "-n tenant"],
    ["watch cm -A", "-n tenant"],
    ["get dials", "may not list Dial.example.com"],
    ["get namespaces", "may not list Namespace"],
  ] as const)("%s fails, and says %s", async ([line, advice]) => {
    const result = await attempt(...line.split(" "), "--store", store);
    expect(result).toEqual({ status: 1, stdout: "", stderr: expect.stringContaining(advice) });
  });

  test("a table of several kinds shows the visible ones, and fails", async () => {
    expect(await attempt("get", "dials,cm", "--store", store)).toEqual({
      status: 1,
      stdout: expect.stringContaining("configmap/mine"),
      stderr: expect.stringContaining("may not list Dial.example.com"),
    });
  });

  test.for(["linearizable", "read-your-writes"])("a program's %s reads fail", async (reads) => {
    await using handle = await openStore(`${store}&reads=${reads}`, { environment });
    const theirs = { kind: "ConfigMap", namespace: "neighbour", name: "theirs" };
    for (const [kind, where] of [
      ["ConfigMap", undefined],
      ["ConfigMap", "neighbour"],
      ["Dial.example.com", "tenant"],
      ["Namespace", undefined],
    ] as const) {
      await expect(handle.list(kind, where, "json")).rejects.toMatchObject(denied);
      await expect(handle.watch(kind, where, "json")).rejects.toMatchObject(denied);
    }
    await expect(handle.get(theirs, "json")).rejects.toMatchObject(denied);
    await expect(handle.delete(theirs)).rejects.toMatchObject(denied);
    expect((await handle.list("ConfigMap", "tenant", "json")).items).toHaveLength(1);
    await expect(handle.get({ ...theirs, namespace: "tenant" }, "json")).rejects.toMatchObject({
      code: "not_found",
    });
  });

  test("serve answers Forbidden, and works in the user's namespace", async () => {
    const { face } = await serve(store);
    for (const line of [
      "get cm -A",
      "get cm -A --watch-only --request-timeout=20s",
      "get cm -n neighbour",
      "get cm theirs -n neighbour",
      "get dials -n tenant",
      "delete cm theirs -n neighbour",
      "delete cm --all -n neighbour",
      "get --raw /api/v1/configmaps?resourceVersion=0",
      "get --raw /api/v1/namespaces/neighbour/configmaps/theirs?resourceVersion=0",
    ])
      await expect(face(line), line).rejects.toThrow("(Forbidden)");
    await face("apply -n tenant -f -", configMap("name: served"));
    expect(await face("get cm -n tenant -o name")).toBe("configmap/mine\nconfigmap/served\n");
    await face("delete cm served -n tenant");
    expect(await isAlive("cm theirs -n neighbour")).toBe(true);
  });

  test("a restore that cannot take a snapshot first still sees what it would delete", async () => {
    const own = address("tenant-damage", "tenant");
    await apply(own, configMap("name: kept") + manifest("v1", "Secret", "name: broken"));
    await others("annotate secret broken -n tenant --overwrite engenho.dev/applied=x");
    const source = await directoryWith(configMap("name: new, namespace: tenant"));
    const plan = await engenho("copy", source, own, "--dry-run");
    expect(plan).toMatch(/delete +ConfigMap tenant\/kept/);
  });

  test("a mix that routes only that namespace to the cluster is seen whole, and moves", async () => {
    const route = { namespaces: ["tenant"], store: address("tenant-mix", "tenant") };
    const local = await directoryWith(
      configMap("name: moved, namespace: tenant") + configMap("name: local"),
    );
    const textOf = (mix: object): string =>
      JSON.stringify({ faces: [{ name: "a", protocol: "kubernetes", port: 0, store: mix }] });
    const mix = { routes: [route], otherwise: local, misplaced: "move" };
    const file = await fileWith("cluster.yaml", textOf(mix));
    await apply(file, configMap("name: added, namespace: tenant"));
    expect(await isAlive("cm moved -n tenant")).toBe(true);
    expect(await engenho("get", "cm", "-A", "-o", "name", "--store", file)).toContain(
      "configmap/local\nconfigmap/added\nconfigmap/moved\n",
    );
    await engenho("get", "namespaces,crd", "--store", file);

    const wider = join(dirname(file), "wider.yaml");
    const routes = [{ ...route, namespaces: ["tenant", "neighbour"] }];
    await writeFile(
      wider,
      textOf({ routes, otherwise: await directoryWith(configMap("name: b")) }),
    );
    await engenho("get", "cm", "-n", "tenant", "--store", wider);
    expect(await attempt("get", "cm", "-A", "--store", wider)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("?namespaces=neighbour"),
    });
  });
}
