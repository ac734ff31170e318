/** The command on a real kube-apiserver with its real controllers. Plain kubectl plays the cluster's other users. */

import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import {
  etcd,
  kubeApiserver,
  kubeControllerManager,
  kubectl,
  serverForTests,
  startControlPlane,
} from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { fileWith, type Result, start, temporaryDirectory } from "./support.ts";

const servers = {
  etcd: await serverForTests(etcd),
  server: await serverForTests(kubeApiserver),
  controllers: await serverForTests(kubeControllerManager),
};
const client = await serverForTests(kubectl);
const plane =
  servers.etcd && servers.server && servers.controllers && client
    ? await startControlPlane({
        etcd: servers.etcd,
        server: servers.server,
        controllers: servers.controllers,
      })
    : undefined;
afterAll(() => plane?.close());

/** Controllers act within seconds on an idle machine. */
const eventually = { timeout: 120_000, interval: 500 };

/** Runs kubectl with a kubeconfig, and returns its output. Arguments are separated by spaces. */
function kubectlOn(kubeconfig: string, line: string, input = ""): Promise<string> {
  const args = [
    "--kubeconfig",
    kubeconfig,
    "--cache-dir",
    `${kubeconfig}-cache`,
    ...line.split(" "),
  ];
  return new Promise((resolve, reject) => {
    const child = execFile(client?.path ?? "", args, { maxBuffer: 2 ** 26 }, (error, output) => {
      if (error === null) resolve(output);
      else reject(error);
    });
    // kubectl may exit without reading its input.
    child.stdin?.on("error", () => {}).end(input);
  });
}

function manifest(apiVersion: string, kind: string, metadata: string, rest = ""): string {
  return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { ${metadata} }\n${rest}\n---\n`;
}

const namespace = (name: string): string => manifest("v1", "Namespace", `name: ${name}`);

const configMap = (metadata: string, data = "a: b"): string =>
  manifest("v1", "ConfigMap", metadata, `data: { ${data} }`);

function definition(kind: string, group: string, description = ""): string {
  const plural = `${kind.toLowerCase()}s`;
  const schema = `{ type: object, description: "${description}", x-kubernetes-preserve-unknown-fields: true }`;
  const spec = `spec:
  group: ${group}
  scope: Namespaced
  names: { kind: ${kind}, plural: ${plural} }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: ${schema} } }]`;
  return manifest(
    "apiextensions.k8s.io/v1",
    "CustomResourceDefinition",
    `name: ${plural}.${group}`,
    spec,
  );
}

function deployment(container = "", replicas = "replicas: 1"): string {
  const spec = `spec:
  ${replicas}
  selector: { matchLabels: { app: web } }
  template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: web, ${container} }] } }`;
  return manifest("apps/v1", "Deployment", "name: web", spec);
}

const jobSpec = `spec:
  suspend: true
  template: { metadata: { labels: { app: j } }, spec: { restartPolicy: Never, containers: [{ name: j, image: j }] } }`;

describe.skipIf(plane === undefined)("on a real cluster", { timeout: 600_000 }, () => {
  if (plane === undefined) return;
  const others = (line: string, input?: string) => kubectlOn(plane.kubeconfig, line, input);
  const objectOf = async (what: string) =>
    JSON.parse(await others(`get ${what} -o json --show-managed-fields`));
  const isAlive = async (what: string): Promise<boolean> => {
    const json = await others(`get ${what} -o json --ignore-not-found`);
    return json !== "" && JSON.parse(json).metadata.deletionTimestamp === undefined;
  };

  /** The cluster's kubeconfig with a context `dev` for the user `guest`, and `ops` for the administrator in `ops`. */
  const environment = { KUBECONFIG: `${plane.kubeconfig}-contexts` };
  const address = (store: string, context = ""): string =>
    `kube:${context}?store=${store}&timeout=60s`;
  const attempt = (...args: readonly string[]): Promise<Result> => start(args, environment).ended;
  const engenho = async (...args: readonly string[]): Promise<string> => {
    const { status, stdout, stderr } = await attempt(...args);
    expect(status, stderr).toBe(0);
    return `${stdout}\n${stderr}`;
  };
  const apply = async (store: string, text: string, ...flags: readonly string[]): Promise<string> =>
    engenho("apply", "-f", await fileWith("manifests.yaml", text), "--store", store, ...flags);
  const directoryWith = async (text: string): Promise<string> => {
    const directory = join(await temporaryDirectory(), "data");
    await apply(directory, text);
    return directory;
  };

  /** Serves a store, and returns a kubectl for it. */
  async function serve(store: string) {
    // A cluster file names its own port.
    const port = store.endsWith(".yaml") ? [] : ["--port", "0"];
    const server = start(["serve", store, ...port], environment);
    const kubeconfig = join(await temporaryDirectory(), "kubeconfig");
    await writeFile(kubeconfig, await readFile(await server.shows(/export KUBECONFIG=(\S+)/)));
    return {
      face: (line: string, input?: string) => kubectlOn(kubeconfig, line, input),
      stop: server.stop,
    };
  }

  /** Resolves once the garbage collector has deleted an object that was orphaned after everything written so far. */
  async function collectGarbage(): Promise<void> {
    const owner =
      "{ apiVersion: v1, kind: Secret, name: none, uid: 00000000-0000-4000-8000-000000000000 }";
    await others("create -f -", configMap(`name: orphan, ownerReferences: [${owner}]`));
    await expect.poll(() => isAlive("configmap orphan"), eventually).toBe(false);
  }

  beforeAll(async () => {
    const config = JSON.parse(await readFile(plane.kubeconfig, "utf8"));
    config.users.push({ name: "guest", user: { token: plane.guestToken } });
    config.contexts.push(
      { name: "dev", context: { cluster: "tests", user: "guest", namespace: "team" } },
      { name: "ops", context: { cluster: "tests", user: "admin", namespace: "ops" } },
    );
    await writeFile(environment.KUBECONFIG, JSON.stringify(config));
    await vi.waitUntil(() => isAlive("serviceaccount default"), eventually);
  }, 240_000);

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

  test("serve shows the cluster's own values, and deletes nothing when a definition leaves the store", async () => {
    const store = address("served");
    const crd = definition("Gadget", "example.com");
    const service = manifest(
      "v1",
      "Service",
      "name: outside",
      "spec: { type: NodePort, ports: [{ port: 80 }] }",
    );
    await apply(store, crd + manifest("example.com/v1", "Gadget", "name: mine") + service);
    const { spec, metadata } = await objectOf("service outside");
    const { face, stop } = await serve(store);
    for (const shown of [await engenho("get", "svc", "--store", store), await face("get svc")]) {
      expect(shown).toContain(spec.clusterIP);
      expect(shown).toContain(String(spec.ports[0].nodePort));
    }
    expect(await face("get svc outside -o jsonpath={.metadata.uid}")).toBe(metadata.uid);
    const { resourceVersion } = (await objectOf("crd gadgets.example.com")).metadata;
    await others(
      "replace -f -",
      crd.replace("metadata: {", `metadata: { resourceVersion: "${resourceVersion}",`),
    );
    await expect.poll(() => face("get crd -o name"), eventually).toBe("");
    await collectGarbage();
    await stop();
    expect(await isAlive("gadget mine")).toBe(true);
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

  test("apply makes what kubectl's server-side apply makes, also after others have scaled and edited", async () => {
    const store = address("alike");
    await others("create -f -", namespace("by-engenho") + namespace("by-kubectl"));
    const both = async (line: string): Promise<void> => {
      for (const where of ["by-engenho", "by-kubectl"]) await others(`${line} -n ${where}`);
    };
    const stateIn = async (where: string) => {
      const { items } = await objectOf(`deployment/web configmap/web -n ${where}`);
      type Item = { metadata: Record<string, Record<string, unknown> | undefined> } & Record<
        string,
        unknown
      >;
      return (items as Item[]).map(({ metadata, spec, data }) => {
        const unmarked = (field: string) =>
          Object.entries(metadata[field] ?? {}).filter(
            ([key]) => !/^(engenho\.dev|deployment\.kubernetes\.io)\//.test(key),
          );
        const entries = metadata["managedFields"] as unknown as {
          operation: string;
          fieldsV1: Record<string, unknown>;
        }[];
        const owned = entries.find(({ operation }) => operation === "Apply")?.fieldsV1;
        const ownedFields = [owned?.["f:spec"], owned?.["f:data"]];
        return {
          labels: unmarked("labels"),
          annotations: unmarked("annotations"),
          spec,
          data,
          ownedFields,
        };
      });
    };
    const applyBoth = async (text: string): Promise<void> => {
      await apply(store, text, "-n", "by-engenho");
      await others("apply --server-side --force-conflicts -n by-kubectl -f -", text);
      expect(await stateIn("by-engenho")).toEqual(await stateIn("by-kubectl"));
    };
    await applyBoth(
      deployment('env: [{ name: DEBUG, value: "on" }]') + configMap("name: web", "a: b, old: c"),
    );
    await both("scale deployment web --replicas=3");
    await both('patch configmap web --patch={"data":{"a":"edited","theirs":"d"}}');
    await both("set env deployment/web THEIRS=1");
    await applyBoth(deployment() + configMap("name: web"));
    await both("scale deployment web --replicas=2");
    await applyBoth(deployment("", "") + configMap("name: web"));
    const [{ spec } = {}, { data } = {}] = await stateIn("by-engenho");
    expect(spec).toMatchObject({
      replicas: 2,
      template: { spec: { containers: [{ env: [{ name: "THEIRS" }] }] } },
    });
    expect(data).toEqual({ a: "b", theirs: "d" });
  });

  test("apply, get and delete use the context's namespace, also for a user with rights only there", async () => {
    await others("create -f -", namespace("ops") + namespace("team"));
    await others("create rolebinding guest --clusterrole=admin --user=guest -n team");
    await expect
      .poll(() => others("auth can-i list secrets --as guest -n team"), eventually)
      .toBe("yes\n");
    for (const [context, where] of [
      ["ops", "ops"],
      ["dev", "team"],
    ]) {
      const store = address("contexts", context);
      await apply(store, configMap("name: settings"));
      expect(await isAlive(`configmap settings -n ${where}`)).toBe(true);
      expect(await engenho("get", "cm", "--store", store)).toContain("settings");
      await engenho("snapshot", store, join(await temporaryDirectory(), "backup"));
      await engenho("delete", "cm", "settings", "--store", store);
      expect(await isAlive(`configmap settings -n ${where}`)).toBe(false);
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
    const warning = /warning: skipped .*Sprocket\.example\.com/;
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

  test("--dry-run shows what blocks a restore, and a claim that loses its volume gets a warning", async () => {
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
    const warning =
      /warning: PersistentVolumeClaim default\/data: .*: kubectl (patch pv disk -p '.*')/;
    expect(await engenho("restore", store, backup, "--dry-run")).toMatch(warning);
    const [, advice = ""] = warning.exec(await engenho("restore", store, backup)) ?? [];
    await others(advice.replaceAll("'", ""));
    await others("wait --for jsonpath={.spec.volumeName}=disk pvc data --timeout 2m");
  });

  test("delete reaches the cluster, and waits for a finalizer", async () => {
    const store = address("finalizers");
    await apply(store, configMap("name: held, finalizers: [example.com/cleanup]"));
    const deleting = attempt("delete", "cm", "held", "--store", store);
    await expect.poll(() => isAlive("configmap held"), eventually).toBe(false);
    await others('patch configmap held --type=merge --patch={"metadata":{"finalizers":null}}');
    expect(await deleting).toMatchObject({ status: 0 });
  });

  test("another user's definition, a very large definition and a user's EndpointSlice are accepted", async () => {
    const store = address("ordinary");
    await others("create -f -", definition("Certificate", "cert-manager.io"));
    await others("wait --for condition=Established crd certificates.cert-manager.io");
    await apply(store, manifest("cert-manager.io/v1", "Certificate", "name: web"));
    expect(await engenho("get", "certificates", "--store", store)).toContain("web");
    // Small as compact JSON, and more than 1 MiB when it is indented.
    const leaves = Array.from({ length: 4_000 }, (_, index) => `f${index}: { type: string }`).join(
      ", ",
    );
    const nested = `${"properties: { a: { type: object, ".repeat(25)}properties: { ${leaves} }${" } }".repeat(25)}`;
    const large = (kind: string): string =>
      definition(kind, "example.com").replace('description: ""', nested);
    await apply(store, large("Giant"));
    const slice = manifest(
      "discovery.k8s.io/v1",
      "EndpointSlice",
      "name: database",
      "addressType: IPv4\nendpoints: []",
    );
    await engenho("copy", await directoryWith(large("Titan") + slice), address("ordinary-copy"));
    for (const what of [
      "crd giants.example.com",
      "crd titans.example.com",
      "endpointslice database",
    ])
      expect(await isAlive(what), what).toBe(true);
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

  test("a mix routes one namespace to the cluster", async () => {
    await others("create namespace routed");
    const cluster = `faces:
  - name: shop
    protocol: kubernetes
    port: 0
    store:
      routes: [{ namespaces: [routed], store: "${address("routed")}" }]
      otherwise: ./data
`;
    const file = await fileWith("cluster.yaml", cluster);
    const { face } = await serve(file);
    await face("create configmap remote -n routed");
    await face("create configmap local");
    await face("create service clusterip remote --tcp=80 -n routed");
    expect(await face("get configmaps -A -o name")).toBe("configmap/local\nconfigmap/remote\n");
    expect([await isAlive("configmap remote -n routed"), await isAlive("configmap local")]).toEqual(
      [true, false],
    );
    const { clusterIP } = (await objectOf("service remote -n routed")).spec;
    expect(await face("get services -n routed")).toContain(clusterIP);
    expect(existsSync(join(dirname(file), "data"))).toBe(true);
  });

  test("objects that an earlier release wrote are read, changed and deleted", async () => {
    // The apply requests of fea0000's command. It applied the Deployment again after another user had scaled it.
    const recorded = join(import.meta.dirname, "earlier-cluster-objects.json");
    await others("create namespace earlier");
    await others(`apply --server-side --field-manager=engenho -f ${recorded}`);
    const store = address("engenho");
    const inStore = ["-n", "earlier", "--store", store];
    const { clusterIP } = (await objectOf("service web -n earlier")).spec;
    expect(await engenho("get", "svc", ...inStore)).toContain(clusterIP);
    await apply(store, deployment() + configMap("name: web", "a: changed"), "-n", "earlier");
    expect((await objectOf("configmap web -n earlier")).data).toEqual({ a: "changed" });
    expect(
      (await objectOf("deployment web -n earlier")).spec.template.spec.containers[0].env,
    ).toBeUndefined();
    // That release recorded the deletion of `held` only in its annotation, and never sent it.
    const deleting = attempt("delete", "cm", "held", ...inStore);
    await expect.poll(() => isAlive("configmap held -n earlier"), eventually).toBe(false);
    await others(
      'patch configmap held -n earlier --type=merge --patch={"metadata":{"finalizers":null}}',
    );
    expect(await deleting).toMatchObject({ status: 0 });
    await engenho("delete", "svc", "web", ...inStore);
    expect(await isAlive("service web -n earlier")).toBe(false);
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
