/** In front of a cluster, each part of a request keeps its meaning, or the request is refused. */

import { createInMemoryBackend, type StoreBackend, wrapBackend } from "@engenho/sdk";
import { helm, kubectl, serverForTests } from "@engenho/testbed";
import { expect, test } from "vitest";
import { createKubeFace, type KubeFace } from "../../src/index.ts";
import { at, objectAt } from "../../src/values/read.ts";
import { openShell } from "../clients/open-shell.ts";
import { configMap, configMaps, manifest, mergePatch } from "../support.ts";
import { Client, deployment, deployments, pods, podSpec, services, uniqueName } from "./client.ts";

const realKubectl = await serverForTests(kubectl);
const realHelm = await serverForTests(helm);

interface Served {
  readonly store: StoreBackend;
  readonly face: KubeFace;
  readonly client: Client;
}

function labelled(name: string, labels: object): object {
  return { apiVersion: "v1", kind: "ConfigMap", metadata: { name, labels } };
}

/** @param cluster Another user of the cluster. */
export function managedOptionTests(served: () => Served, cluster: Client): void {
  const labelsAt = async (path: string) => {
    const labels = objectAt(await cluster.ok("GET", path), "metadata", "labels");
    return Object.keys(labels).filter((key) => key !== "engenho.dev/store");
  };
  const dataAt = async (path: string) => (await cluster.ok("GET", path))["data"];

  test("several managers' writes have the results that they have in the cluster itself", async () => {
    const results = async (client: Client): Promise<readonly unknown[]> => {
      const name = uniqueName("shared");
      const path = `${configMaps}/${name}`;
      const steps = [
        () => client.apply(path, "first", configMap(name, { a: "1", b: "1" })),
        () => client.apply(path, "second", labelled(name, { team: "x" })),
        () => client.apply(path, "first", configMap(name, { a: "2" })),
        () => client.apply(path, "second", configMap(name, { a: "3" })),
        () => client.apply(path, "second&force=true", configMap(name, { a: "3" })),
        () => client.patch(path, { data: { patched: "1" } }),
        () => client.apply(path, "first", configMap(name, { c: "1" })),
        () => cluster.patch(path, { data: { c: "direct" } }),
        () => client.apply(path, "first", configMap(name, { c: "2" })),
        () => client.apply(path, "first&force=true", configMap(name, { c: "2" })),
        () => client.apply(path, "second", labelled(name, { team: "y" })),
        () => client.apply(path, "engenho&force=true", configMap(name, { d: "1" })),
      ];
      const seen: unknown[] = [];
      for (const step of steps)
        seen.push([(await step()).status, await dataAt(path), await labelsAt(path)]);
      return seen;
    };
    const expected = await results(cluster);
    expect(expected.at(-1)).toEqual([200, { c: "2", d: "1", patched: "1" }, ["team"]]);
    expect(await results(served().client)).toEqual(expected);
  });

  test("simultaneous first applies by several managers all stay", async () => {
    const name = uniqueName("race");
    const path = `${configMaps}/${name}`;
    const keys = ["a", "b", "c"];
    await Promise.all(
      keys.map((key) => served().client.apply(path, key, configMap(name, { [key]: "" }))),
    );
    expect(await dataAt(path)).toEqual({ a: "", b: "", c: "" });
  });

  test("a manifest from outside the API keeps its fields, until a manager applies the same one", async () => {
    const { store, client } = served();
    for (const takesOver of [false, true]) {
      const name = uniqueName("direct");
      const path = `${configMaps}/${name}`;
      const whole = { ...configMap(name, { a: "1" }), metadata: { name, namespace: "default" } };
      await store.apply("json", manifest(whole));
      if (takesOver) await client.apply(path, "a", whole);
      await client.apply(path, "a", labelled(name, { team: "x" }));
      expect(await dataAt(path)).toEqual(takesOver ? undefined : { a: "1" });
    }
  });

  test("an apply that changes nothing writes nothing", async () => {
    const { client } = served();
    const name = uniqueName("web");
    const path = `${deployments}/${name}`;
    await client.apply(path, "a", deployment(name, {}, { env: [{ name: "A", value: "1" }] }));
    await client.patch(`${path}/scale`, { spec: { replicas: 3 } });
    await client.apply(path, "a", deployment(name));
    const written = await cluster.ok("GET", path);
    expect(written["spec"]).toMatchObject({ replicas: 3 });
    expect(JSON.stringify(written["spec"])).not.toContain("env");
    expect((await client.apply(path, "a", deployment(name))).status).toBe(200);
    expect(await cluster.ok("GET", path)).toEqual(written);
  });

  test("a label does not erase a Secret's stringData", async () => {
    const { client } = served();
    const name = uniqueName("secret");
    const secrets = "/api/v1/namespaces/default/secrets";
    await client.ok("POST", secrets, { metadata: { name }, stringData: { a: "1" } });
    await client.patch(`${secrets}/${name}`, { metadata: { labels: { team: "x" } } });
    expect(await dataAt(`${secrets}/${name}`)).toEqual({ a: "MQ==" });
  });

  test("an edit removes the store's fields, and is refused for another client's", async () => {
    const { client } = served();
    const name = uniqueName("edited");
    const path = `${configMaps}/${name}`;
    await client.ok("POST", configMaps, labelled(name, { ours: "1" }));
    await cluster.patch(path, { metadata: { labels: { theirs: "1" } } });
    expect((await client.patch(path, { metadata: { labels: { theirs: null } } })).status).toBe(400);
    expect((await client.send("PUT", path, labelled(name, { ours: "1" }))).status).toBe(400);
    await client.ok("PATCH", path, { metadata: { labels: { ours: null } } }, mergePatch);
    expect(await labelsAt(path)).toEqual(["theirs"]);
  });

  test("the cluster judges a dry run, and stores nothing", async () => {
    const { client } = served();
    const name = uniqueName("dry");
    const service = (port: number) => ({ metadata: { name }, spec: { ports: [{ port }] } });
    expect((await client.send("POST", `${services}?dryRun=All`, service(99_999))).status).toBe(422);
    const accepted = await client.send("POST", `${services}?dryRun=All`, service(80));
    expect(accepted).toMatchObject({
      status: 201,
      warnings: [],
      body: { spec: { type: "ClusterIP" } },
    });
    expect((await cluster.send("GET", `${services}/${name}`)).status).toBe(404);

    await client.ok("POST", services, service(80));
    const deletion = await client.send("DELETE", `${services}/${name}`, { dryRun: ["All"] });
    expect(deletion.status).toBe(200);
    expect((await cluster.send("GET", `${services}/${name}`)).status).toBe(200);
  });

  test("a Pod gets the requested grace period, which a later delete can shorten", async () => {
    const { client } = served();
    await cluster.send("POST", "/api/v1/namespaces/default/serviceaccounts", {
      metadata: { name: "default" },
    });
    const name = uniqueName("pod");
    const path = `${pods}/${name}`;
    await client.ok("POST", pods, { metadata: { name }, spec: { ...podSpec(), nodeName: "none" } });
    for (const gracePeriodSeconds of [600, 300]) {
      await client.ok("DELETE", path, { gracePeriodSeconds });
      const { metadata } = await cluster.ok("GET", path);
      expect(metadata).toMatchObject({ deletionGracePeriodSeconds: gracePeriodSeconds });
    }
    await client.ok("DELETE", path, { gracePeriodSeconds: 0 });
    expect((await cluster.send("GET", path)).status).toBe(404);
  });

  // No garbage collector runs in this cluster, so its finalizers stay.
  test.for([
    ["Foreground", "foregroundDeletion"],
    ["Orphan", "orphan"],
  ])("the policy %s reaches the cluster, also for a damaged object", async (row) => {
    const [propagationPolicy, finalizer] = row;
    for (const isDamaged of [false, true]) {
      const name = uniqueName("owner");
      const path = `${configMaps}/${name}`;
      await served().client.ok("POST", configMaps, configMap(name));
      if (isDamaged)
        await cluster.patch(path, { metadata: { annotations: { "engenho.dev/applied": "x" } } });
      await served().client.ok("DELETE", path, { propagationPolicy });
      expect(at(await cluster.ok("GET", path), "metadata", "finalizers")).toEqual([finalizer]);
    }
  });

  test("a Job's delete without a policy does not orphan its Pods", async () => {
    const jobs = "/apis/batch/v1/namespaces/default/jobs";
    const name = uniqueName("job");
    const spec = { template: { spec: { ...podSpec(), restartPolicy: "Never" } } };
    const job = { apiVersion: "batch/v1", kind: "Job", metadata: { name }, spec };
    await served().client.ok("POST", jobs, job);
    const reply = await served().client.send("DELETE", `${jobs}/${name}`);
    expect(reply).toMatchObject({ status: 200, warnings: [] });
    expect((await cluster.send("GET", `${jobs}/${name}`)).status).toBe(404);
  });

  test("another backend that manages objects refuses such a policy", async () => {
    await using memory = await createInMemoryBackend();
    const kinds = [{ kind: "*", managed: "objects" as const }];
    await using face = await createKubeFace(
      wrapBackend(memory, { capabilities: { ...memory.capabilities, kinds } }),
    );
    const client = new Client(face);
    await client.ok("POST", configMaps, configMap("a"));
    for (const propagationPolicy of ["Orphan", "Foreground"])
      expect((await client.send("DELETE", `${configMaps}/a`, { propagationPolicy })).status).toBe(
        400,
      );
    await client.ok("DELETE", `${configMaps}/a`, { propagationPolicy: "Background" });
  });

  test("kubectl cannot act as another user, or get an answer about rights", async () => {
    const run = await openShell(served().face, realKubectl);
    const name = uniqueName("kept");
    await run(`kubectl create configmap ${name}`);
    expect(await run(`! kubectl delete configmap ${name} --as=someone`)).toContain("another user");
    expect(await run("! kubectl auth can-i delete nodes")).toContain("only the cluster");
    expect((await cluster.send("GET", `${configMaps}/${name}`)).status).toBe(200);
  });

  test("kubectl diff shows only a change, and kubectl can switch to server-side apply", async () => {
    const run = await openShell(served().face, realKubectl);
    const name = uniqueName("diffed");
    const write = (literals: string) =>
      run(`kubectl create configmap ${name} ${literals} --dry-run=client -o yaml >m.yaml`);
    await write("--from-literal=a=1 --from-literal=b=1");
    expect(await run("! kubectl diff -f m.yaml")).toContain('+  a: "1"');
    await run("kubectl apply -f m.yaml && kubectl diff -f m.yaml");
    await write("--from-literal=a=2");
    for (const flag of ["", "--server-side"]) {
      const diff = await run(`! kubectl diff ${flag} -f m.yaml`);
      expect(diff).toContain('-  a: "1"\n-  b: "1"\n+  a: "2"');
      expect(diff).not.toContain("engenho.dev");
    }
    await run("kubectl apply --server-side -f m.yaml && kubectl diff --server-side -f m.yaml");
    expect(await dataAt(`${configMaps}/${name}`)).toEqual({ a: "2" });
  });

  test.for(["", "--server-side"])(
    "kubectl apply %s goes on with a manifest without managers",
    async (flag) => {
      const { store, face } = served();
      const run = await openShell(face, realKubectl);
      const name = uniqueName("earlier");
      const write = (image: string) =>
        run(`kubectl create deployment ${name} --image=${image} --dry-run=client -o yaml >m.yaml`);
      await write("web:1");
      await run(`kubectl apply ${flag} -f m.yaml`);
      const { body } = await store.get({ kind: "Deployment", name }, "json");
      const earlier = JSON.parse(new TextDecoder().decode(body));
      delete earlier.metadata.annotations["engenho.dev/managers"];
      if (flag !== "") delete earlier.metadata.annotations;
      await store.apply("json", manifest(earlier));
      await run(`kubectl diff ${flag} -f m.yaml`);
      await run(`kubectl rollout restart deployment ${name} && kubectl apply ${flag} -f m.yaml`);
      await write("web:2");
      await run(`kubectl apply ${flag} -f m.yaml`);
      expect(JSON.stringify(await cluster.ok("GET", `${deployments}/${name}`))).toContain("web:2");
    },
  );

  test("Helm upgrades a release, also one whose manifests have no managers", async () => {
    const { store, face } = served();
    const run = await openShell(face, realKubectl, realHelm);
    const path = `${deployments}/site`;
    await run("helm create site && helm install site ./site --set podLabels.old=x");
    // As an earlier release has stored it.
    const { body } = await store.get({ kind: "Deployment", name: "site" }, "json");
    const earlier = JSON.parse(new TextDecoder().decode(body));
    delete earlier.metadata.annotations["engenho.dev/managers"];
    await store.apply("json", manifest(earlier));
    await run("kubectl label deployment site team=x");
    await run("helm upgrade site ./site --set replicaCount=3");
    const { spec } = await cluster.ok("GET", path);
    expect(spec).toMatchObject({ replicas: 3 });
    expect(objectAt(spec, "template", "metadata", "labels")).not.toHaveProperty("old");
    expect(await labelsAt(path)).toContain("team");
    await run("helm rollback site && helm uninstall site");
    expect((await cluster.send("GET", path)).status).toBe(404);
  });
}
