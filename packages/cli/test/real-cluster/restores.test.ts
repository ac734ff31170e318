/** Snapshots, copies and restores on a real cluster. */

import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { fileWith, temporaryDirectory } from "../support.ts";
import { eventually, startCluster } from "./cluster.ts";
import { configMap, definition, manifest, namespace } from "./manifests.ts";

const started = await startCluster();

const jobSpec = `spec:
  suspend: true
  template: { metadata: { labels: { app: j } }, spec: { restartPolicy: Never, containers: [{ name: j, image: j }] } }`;

describe.skipIf(started === undefined)("on a real cluster", { timeout: 600_000 }, () => {
  if (started === undefined) return;
  const {
    others,
    objectOf,
    isAlive,
    address,
    attempt,
    engenho,
    apply,
    directoryWith,
    serve,
    collectGarbage,
  } = started;

  test("copy --replace keeps a Namespace and a definition that hold objects, and --dry-run says so", async () => {
    const store = address("replace");
    const mine = configMap("name: mine, namespace: shop");
    await apply(
      store,
      namespace("shop") + mine + configMap("name: old") + definition("Widget", "example.com"),
    );
    await others("create secret generic theirs -n shop");
    await others("wait --for condition=Established crd widgets.example.com");
    await others("create -f -", manifest("example.com/v1", "Widget", "name: theirs"));
    const source = await directoryWith(mine);
    for (const flags of [["--dry-run"], []]) {
      expect(await isAlive("configmap old")).toBe(true);
      const output = await engenho("copy", source, store, "--replace", ...flags);
      expect(output).toContain("Widget.example.com default/theirs");
      expect(output).toContain("ConfigMap shop/mine");
    }
    expect(await isAlive("configmap old")).toBe(false);
    for (const what of [
      "namespace shop",
      "configmap mine -n shop",
      "secret theirs -n shop",
      "widget theirs",
    ])
      expect(await isAlive(what), what).toBe(true);
  });

  test("objects with owners survive a copy from a served directory, and creation through a served mix", async () => {
    const createJobs = async (
      face: (line: string) => Promise<string>,
      name: string,
    ): Promise<void> => {
      await face(`create cronjob ${name} --image=j --schedule=@yearly`);
      await face(`create job ${name}-manual --from=cronjob/${name}`);
    };
    const directory = await directoryWith(configMap("name: first"));
    const plain = await serve(directory);
    await createJobs(plain.face, "copied");
    await plain.stop();
    await engenho("copy", directory, address("owners"));
    const cluster = `faces:
  - name: shop
    protocol: kubernetes
    port: 0
    store:
      routes: [{ kinds: [CronJob, Job], store: "${address("mixed")}" }]
      otherwise: ./data
`;
    await createJobs((await serve(await fileWith("cluster.yaml", cluster))).face, "mixed");
    await collectGarbage();
    for (const name of ["copied", "mixed"]) {
      const { uid } = (await objectOf(`cronjob ${name}`)).metadata;
      expect((await objectOf(`job ${name}-manual`)).metadata.ownerReferences).toMatchObject([
        { uid },
      ]);
    }
  });

  test("a namespace admin's backup names the kinds that it skips, and --replace keeps their objects", async () => {
    const store = `${address("confined")}&namespaces=confined`;
    await others("create -f -", namespace("confined") + definition("Sprocket", "example.com"));
    await others("wait --for condition=Established crd sprockets.example.com");
    await others("create rolebinding guest --clusterrole=admin --user=guest -n confined");
    await expect
      .poll(() => others("auth can-i list secrets --as guest -n confined"), eventually)
      .toBe("yes\n");
    const sprocket = manifest("example.com/v1", "Sprocket", "name: one");
    await apply(
      store,
      sprocket + configMap("name: new") + configMap("name: old"),
      "-n",
      "confined",
    );
    const backup = join(await temporaryDirectory(), "backup");
    expect(await engenho("copy", store, backup)).not.toContain("warning");
    await others("delete configmap old -n confined");

    const asGuest = `${address("confined", "dev")}&namespaces=confined`;
    const warning = /skipped the kinds .*Sprocket\.example\.com/;
    const { status, stderr } = await attempt("snapshot", asGuest, `${backup}.snapshot`);
    expect([status, stderr]).toEqual([0, expect.stringMatching(warning)]);
    const kept = "Sprocket.example.com confined/one";
    expect(await engenho("restore", backup, `${backup}.snapshot`, "--replace")).toContain(
      `kept ${kept}`,
    );
    expect(await engenho("copy", asGuest, backup, "--dry-run")).toContain(`keep   ${kept}`);
    expect(await engenho("copy", asGuest, backup, "--replace")).toContain(`kept ${kept}`);
    expect(await attempt("diff", store, backup)).toMatchObject({ status: 0 });

    const otherwise = await directoryWith(configMap("name: local"));
    const mix = { routes: [{ namespaces: ["confined"], store: asGuest }], otherwise };
    const faces = [{ name: "shop", protocol: "kubernetes", store: mix }];
    const file = await fileWith("cluster.yaml", JSON.stringify({ faces }));
    expect(await engenho("copy", file, backup, "--replace")).toContain(`kept ${kept}`);
    // Kinds that the user may not list do not block a removal.
    await engenho(
      "copy",
      await directoryWith(configMap("name: last, namespace: confined")),
      asGuest,
      "--replace",
    );
    expect(await isAlive("configmap new -n confined")).toBe(false);
  });

  test("--dry-run predicts which owners stay once the source's owner references are written", async () => {
    const store = `${address("rewritten")}&namespaces=rewritten`;
    await others("create -f -", namespace("rewritten"));
    const object = (name: string, more = "") =>
      configMap(`name: ${name}, namespace: rewritten, ${more}`);
    const ownedBy = (name: string) =>
      `ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: ${name}, uid: 00000000-0000-4000-8000-000000000000 }]`;
    await apply(store, object("former") + object("future") + object("patched"));
    await apply(store, object("a", ownedBy("former")) + object("c"));
    const { uid } = (await objectOf("configmap patched -n rewritten")).metadata;
    const ownerReferences = [{ apiVersion: "v1", kind: "ConfigMap", name: "patched", uid }];
    await others(
      `patch configmap c -n rewritten --patch=${JSON.stringify({ metadata: { ownerReferences } })}`,
    );
    const source = await directoryWith(object("a") + object("b", ownedBy("future")) + object("c"));
    const preview = await engenho("copy", source, store, "--dry-run");
    await engenho("copy", source, store, "--replace");
    for (const [name, stays] of [
      ["former", false],
      ["future", true],
      ["patched", true],
    ] as const) {
      expect(await isAlive(`configmap ${name} -n rewritten`), name).toBe(stays);
      expect(preview).toContain(`${stays ? "keep  " : "delete"} ConfigMap rewritten/${name}`);
    }
  });

  test("a backup of edited objects can be restored", async () => {
    const store = address("backup");
    const service = manifest(
      "v1",
      "Service",
      'name: edited, labels: { v: "1" }',
      "spec: { ports: [{ port: 80 }] }",
    );
    await apply(store, manifest("batch/v1", "Job", "name: edited", jobSpec) + service);
    expect(await others("get jobs -l app=j -o name")).toBe("job.batch/edited\n");
    await others('patch job edited --patch={"spec":{"suspend":false}}');
    await others("label service edited v=2 --overwrite");
    const { clusterIP } = (await objectOf("service edited")).spec;
    const file = join(await temporaryDirectory(), "backup");
    await engenho("snapshot", store, file);
    await others("delete job/edited service/edited");
    await others(`create service clusterip squatter --tcp=80 --clusterip=${clusterIP}`);
    await engenho("restore", store, file);
    expect((await objectOf("job edited")).spec.suspend).toBe(false);
    expect((await objectOf("service edited")).metadata.labels.v).toBe("2");
  });

  test("--dry-run shows what blocks a restore, and a claim gets the volume that it has released", async () => {
    const store = address("blocked");
    const service = (name: string): string =>
      manifest(
        "v1",
        "Service",
        `name: ${name}`,
        "spec: { type: NodePort, ports: [{ port: 80, nodePort: 30080 }] }",
      );
    const storage = "accessModes: [ReadWriteOnce], storageClassName: blocked";
    const claim = manifest(
      "v1",
      "PersistentVolumeClaim",
      "name: data",
      `spec: { ${storage}, resources: { requests: { storage: 1Gi } } }`,
    );
    const volume = manifest(
      "v1",
      "PersistentVolume",
      "name: disk",
      `spec: { ${storage}, capacity: { storage: 1Gi }, hostPath: { path: /disk } }`,
    );
    await others("create -f -", volume);
    await apply(store, service("before") + claim);
    await others("wait --for jsonpath={.status.phase}=Bound pvc data --timeout 2m");
    const backup = join(await temporaryDirectory(), "backup");
    await engenho("snapshot", store, backup);
    await engenho("delete", "service/before", "pvc/data", "--store", store);
    await apply(store, service("renamed"));

    const blocked = {
      status: 1,
      stderr: expect.stringMatching(/Service default\/renamed .* delete it first/),
    };
    const preview = await attempt("restore", store, backup, "--dry-run");
    expect(preview).toMatchObject({
      ...blocked,
      stdout: expect.stringContaining("delete Service"),
    });
    expect(await attempt("restore", store, backup, "--replace")).toMatchObject(blocked);
    await engenho("delete", "service/renamed", "--store", store);
    expect(await engenho("restore", store, backup, "--dry-run")).not.toContain("warning");
    await others("wait --for jsonpath={.status.phase}=Released pv disk --timeout 2m");
    expect(await engenho("restore", store, backup)).not.toContain("warning");
    await others("wait --for jsonpath={.status.phase}=Bound pvc data --timeout 2m");
    expect((await objectOf("pvc data")).spec.volumeName).toBe("disk");
  });

  test("a copy over another user's Namespace writes nothing, unless the address says adopt", async () => {
    await others("create namespace existing");
    const source = await directoryWith(
      namespace("existing") + configMap("name: one, namespace: existing"),
    );
    const refused = await attempt("copy", source, address("adopting"));
    expect(refused).toMatchObject({ status: 1, stderr: expect.stringContaining("adopt=true") });
    expect(await isAlive("configmap one -n existing")).toBe(false);
    await engenho("copy", source, `${address("adopting")}&adopt=true`);
    expect(await isAlive("configmap one -n existing")).toBe(true);
  });

  test("a snapshot lacks other users' objects even with adopt, and kubectl's export of them fills a directory", async () => {
    await others("create namespace exported");
    await others("create deployment web --image=web -n exported");
    await others("expose deployment web --port=80 -n exported");
    const store = `${address("exported")}&namespaces=exported&adopt=true`;
    const directory = await temporaryDirectory();
    expect(await attempt("snapshot", store, join(directory, "backup"))).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("has no resources"),
    });
    const exported = await directoryWith(
      await others("get deployments,services -n exported -o yaml"),
    );
    const names = await engenho(
      "get",
      "deployments,services",
      "--namespace=exported",
      "-o",
      "name",
      "--store",
      exported,
    );
    expect(names.trim().split("\n")).toEqual(["deployment.apps/web", "service/web"]);
  });

  // Last, because these break the cluster for other tests.
  test("other teams' broken kinds fail only snapshots, which name them and overwrite no backup", async () => {
    const store = address("beside-broken");
    await apply(store, configMap("name: beside-broken") + namespace("unverified"));
    await others(
      "create -f -",
      definition("Broken", "example.org") + definition("Thing", "agg.example.com"),
    );
    await others("wait --for condition=Established crd brokens.example.org things.agg.example.com");
    await others("create -f -", manifest("example.org/v1", "Broken", "name: one"));
    await apply(store, manifest("agg.example.com/v1", "Thing", "name: one"));
    const backup = join(await temporaryDirectory(), "backup");
    await engenho("copy", store, backup);
    const service = { namespace: "default", name: "missing" };
    const [v1] = (await objectOf("crd brokens.example.org")).spec.versions;
    const webhook = { conversionReviewVersions: ["v1"], clientConfig: { service } };
    const versions = [v1, { ...v1, name: "v2", storage: false }];
    const patch = (what: string, body: object) =>
      others(`patch ${what} --type=merge --patch=${JSON.stringify(body)}`);
    await patch("crd brokens.example.org", {
      spec: { versions, conversion: { strategy: "Webhook", webhook } },
    });
    await patch("apiservice v1.agg.example.com", {
      metadata: { labels: null },
      spec: { service, insecureSkipTLSVerify: true },
    });
    for (const path of [
      "/apis/agg.example.com/v1/things",
      "/apis/example.org/v2/namespaces/default/brokens/one",
    ])
      await expect
        .poll(
          () =>
            others(`get --raw ${path}`).then(
              () => true,
              () => false,
            ),
          eventually,
        )
        .toBe(false);
    expect(await engenho("get", "cm", "--store", store)).toContain("beside-broken");
    const { status, stderr } = await attempt("copy", store, backup, "--replace");
    expect(status).toBe(1);
    expect(stderr).toContain("agg.example.com");
    expect(stderr).toContain("Broken.example.org");
    const output = await engenho(
      "copy",
      await directoryWith(configMap("name: replaced")),
      store,
      "--replace",
    );
    expect(output).toContain("may still hold objects");
    expect(await isAlive("namespace unverified")).toBe(true);
  });
});
