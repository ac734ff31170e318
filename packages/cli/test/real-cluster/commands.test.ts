/** `apply`, `get`, `delete` and `serve` on a real cluster. */

import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { mix } from "@engenho/faces";
import { BackendError, encodeEnvelope, wrapBackend } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { openStore } from "../../src/index.ts";
import { fileWith, temporaryDirectory } from "../support.ts";
import { eventually, startCluster } from "./cluster.ts";
import { confinedUserTests } from "./confined-user.ts";
import { configMap, definition, deployment, manifest, namespace } from "./manifests.ts";

const started = await startCluster();

/** The paths that this process requests during the work. */
async function requestsOf(work: () => Promise<unknown>): Promise<readonly string[]> {
  const paths: string[] = [];
  const note = (message: unknown): void =>
    void paths.push((message as { headers: { ":path": string } }).headers[":path"]);
  subscribe("http2.client.stream.created", note);
  await work().finally(() => unsubscribe("http2.client.stream.created", note));
  return paths;
}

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

  describe("a user with rights in one namespace", () => {
    confinedUserTests(started);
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

  test("delete reaches the cluster, and waits for a finalizer", async () => {
    const store = address("finalizers");
    await apply(store, configMap("name: held, finalizers: [example.com/cleanup]"));
    const deleting = attempt("delete", "cm", "held", "--store", store);
    await expect.poll(() => isAlive("configmap held"), eventually).toBe(false);
    await others('patch configmap held --type=merge --patch={"metadata":{"finalizers":null}}');
    expect(await deleting).toMatchObject({ status: 0 });
  });

  test("delete gives a Pod its grace period", async () => {
    const store = address("graceful");
    const spec = "spec: { nodeName: none, containers: [{ name: a, image: a }] }";
    // The finalizer keeps the Pod when the controllers notice that its node does not exist.
    await apply(store, manifest("v1", "Pod", "name: slow, finalizers: [example.com/hold]", spec));
    const deleting = attempt("delete", "pod", "slow", "--store", store);
    await expect.poll(() => isAlive("pod slow"), eventually).toBe(false);
    expect((await objectOf("pod slow")).metadata.deletionGracePeriodSeconds).toBe(30);
    await others('patch pod slow --type=merge --patch={"metadata":{"finalizers":null}}');
    await others("delete pod slow --force --ignore-not-found");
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
    // The apply requests of fea0000's command. It applied the Deployment again after another user
    // had scaled it.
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

  test.for(["alone", "mixed"])("%s, an object costs a few requests and no list", async (name) => {
    await others("create -f -", namespace(name));
    const routes = `routes: [{ namespaces: [${name}], store: "${address(name)}" }], otherwise: ./rest`;
    const faces = `faces: [{ name: a, protocol: kubernetes, store: { ${routes} } }]`;
    const store = name === "alone" ? address(name) : await fileWith("mix.yaml", faces);
    const count = 20;
    const places = Array.from({ length: count }, (_, index) => (index % 2 ? name : "default"));
    for (const [step, verb] of ["apply", "apply", "delete"].entries()) {
      const manifests = places.map((place, index) =>
        configMap(`name: counted-${index}, namespace: ${place}`, `step: "${step}"`),
      );
      const file = await fileWith("manifests.yaml", manifests.join(""));
      const paths = await requestsOf(() => engenho(verb, "-f", file, "--store", store));
      const ofObject = paths.filter((path) => path.includes("/counted-11"));
      expect(ofObject.length).toBeGreaterThan(0);
      expect(ofObject.length).toBeLessThanOrEqual(10);
      // The start of a command lists every kind a few times.
      const ofOtherKind = paths.filter((path) => /\/podtemplates\?(?!.*watch=)/.test(path));
      expect(ofOtherKind.length).toBeLessThan(count / 2);
    }
  });

  test("a shared mix with a namespace in the cluster needs no envelopes", async () => {
    await others("create -f -", namespace("parted"));
    const route = `{ namespaces: [parted], store: "${address("parted")}" }`;
    const parts = `{ routes: [${route}], otherwise: "${started.etcdAddress}" }`;
    const store = await fileWith(
      "mix.yaml",
      `faces: [{ name: a, protocol: kubernetes, store: ${parts} }]`,
    );
    // A server that has died holds the lock for Services.
    const lock = "name: engenho-services, namespace: kube-system";
    const same = configMap("name: same, namespace: default");
    await apply(
      store,
      same +
        configMap("name: broken, namespace: parted") +
        manifest("coordination.k8s.io/v1", "Lease", lock),
    );
    await using part = await openStore(started.etcdAddress);
    const ref = { kind: "ConfigMap", namespace: "default", name: "same" };
    const { revision } = await part.apply("yaml", (await part.get(ref, "yaml")).body);
    const service = manifest("v1", "Service", "name: web", "spec: { ports: [{ port: 80 }] }");
    expect(await apply(store, same + service)).toMatch(/same unchanged\n.*web created/);
    expect(await part.get(ref, "yaml")).toMatchObject({ revision });

    const undefinedKind =
      "{ apiVersion: x.io/v1, kind: Gizmo, metadata: { name: one, namespace: default } }";
    await part.apply("yaml", Buffer.from(undefinedKind));
    expect(await engenho("get", "gizmos.x.io", "-o", "yaml", "--store", store)).toContain(
      "name: one",
    );

    await others("annotate cm broken -n parted --overwrite engenho.dev/applied=x");
    const { stderr } = await attempt("get", "cm", "broken", "-n", "parted", "--store", store);
    expect(stderr).toContain(`"broken" is damaged`);
  });

  test.for([
    ["json", "cluster"],
    ["yaml", "cluster"],
    ["json", "directory"],
  ] as const)(
    "a repair of %s keeps the uid that one of many objects refers to, with a route to a %s",
    async ([format, routed]) => {
      const directory = await temporaryDirectory();
      const inCluster = address("repaired");
      const parts =
        routed === "cluster"
          ? `{ routes: [{ namespaces: [kube-public], store: "${inCluster}" }], otherwise: "${directory}" }`
          : `{ routes: [{ namespaces: [default], store: "${directory}" }], otherwise: "${inCluster}" }`;
      const store = await fileWith(
        "mix.yaml",
        `faces: [{ name: a, protocol: kubernetes, store: ${parts} }]`,
      );
      const uid = "0b6f1c1e-6a55-4c0e-9d57-3f1f4f6f2a10";
      const owners = `ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: owner, uid: ${uid} }]`;
      {
        await using part = await openStore(directory, { create: true });
        const unrelated = Array.from({ length: 101 }, (_, index) => `name: a${index}`);
        await Promise.all(
          [...unrelated, `name: z, ${owners}`].map((metadata) => {
            const secret = manifest("v1", "Secret", `${metadata}, namespace: default`);
            return part.apply("yaml", Buffer.from(secret));
          }),
        );
        const ref = { kind: "ConfigMap", namespace: "default", name: "owner" };
        await part.apply("native", encodeEnvelope({ ref, format, payload: Buffer.from('{"ki') }));
      }
      await apply(store, configMap("name: owner, namespace: default"));
      expect(await engenho("get", "cm", "owner", "-o", "json", "--store", store)).toContain(uid);
    },
  );

  test("an interrupted move out of the cluster loses nothing to the garbage collector", async () => {
    const ownedBy = (...names: readonly string[]) =>
      `ownerReferences: [${names.map((name) => `{ apiVersion: v1, kind: ConfigMap, name: ${name}, uid: ${name} }`).join()}]`;
    const store = `${address("leaving")}&kinds=ConfigMap,Secret,ServiceAccount`;
    const openCluster = () => openStore(store, { environment: started.environment });
    const directory = await temporaryDirectory();
    await using cluster = await openCluster();
    for (const metadata of [
      "name: move-a",
      "name: move-b",
      `name: move-c, ${ownedBy("move-a", "move-b")}`,
      `name: move-d, ${ownedBy("move-c")}`,
    ])
      await cluster.apply("yaml", Buffer.from(configMap(metadata)));
    const token = "name: move-token, annotations: { kubernetes.io/service-account.name: move }";
    for (const text of [
      manifest("v1", "ServiceAccount", "name: move", "secrets: [{ name: move-token }]"),
      manifest("v1", "Secret", token, "type: kubernetes.io/service-account-token"),
    ])
      await cluster.apply("yaml", Buffer.from(text));
    const before = await cluster.snapshot();

    /** Makes one copy or one delete, and fails at the next. Resolves to true at the end. */
    const moveOneStep = async (): Promise<boolean> => {
      const [from, to] = [await openCluster(), await openStore(directory)];
      let writes = 0;
      const once = async <T>(write: () => Promise<T>): Promise<T> => {
        if (writes++ > 0) throw new BackendError("no_space", "interrupted");
        return write();
      };
      const otherwise = wrapBackend(to, { apply: (...args) => once(() => to.apply(...args)) });
      const retired = wrapBackend(from, { delete: (...args) => once(() => from.delete(...args)) });
      await mix({ routes: [], otherwise, retired: [retired] }).then(
        (mixed) => mixed.close(),
        (error: unknown) => expect(error).toMatchObject({ code: "no_space" }),
      );
      return writes <= 1;
    };
    while (!(await moveOneStep())) await collectGarbage();

    await using target = await openStore(directory);
    expect(await target.snapshot()).toEqual(before);
    expect((await cluster.list("ConfigMap", undefined, "json")).items).toEqual([]);
  });

  test("a move is not taken back onto an original that waits for a finalizer", async () => {
    const store = `${address("returning")}&kinds=ConfigMap`;
    const openCluster = () => openStore(store, { environment: started.environment });
    const directory = await temporaryDirectory();
    await apply(store, configMap("name: returning, finalizers: [example.com/hold]"));
    await engenho("copy", store, directory);
    await others("delete cm returning --wait=false");
    const takeBack = async () =>
      mix({ routes: [], otherwise: await openCluster(), retired: [await openStore(directory)] });
    await expect(takeBack()).rejects.toMatchObject({ code: "conflict" });
    await others(`patch cm returning --type=merge -p {"metadata":{"finalizers":null}}`);
    await (await takeBack()).close();
    expect(await isAlive("cm returning")).toBe(true);
  });

  test("the next read of an object shows another client's create, edit, damage and delete", async () => {
    const store = address("fresh");
    const { face } = await serve(store);
    const read = () => face("get cm fresh --ignore-not-found -o jsonpath={.data.a}");
    expect(await read()).toBe("");
    await apply(store, configMap("name: fresh"));
    expect(await read()).toBe("b");
    await others(`patch cm fresh -p {"data":{"a":"c"}}`);
    expect(await read()).toBe("c");
    await others("annotate cm fresh --overwrite engenho.dev/applied=x");
    await expect(read()).rejects.toThrow("is damaged");
    await apply(store, configMap("name: fresh"));
    expect(await read()).toBe("b");
    await others("delete cm fresh");
    expect(await read()).toBe("");
  });
});
