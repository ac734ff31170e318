/**
 * What a restore finds out before it writes: what would block it, and claims that lose their
 * volumes.
 */

import type { StoreBackend } from "@engenho/sdk";
import { describe, expect, test, vi } from "vitest";
import { definitionOf } from "./kinds.ts";
import { jobSpec, type Manifest, manifest, otherUser, ownedBy, workload } from "./objects.ts";
import { controlPlane, failureOf, json, open, snapshotOf } from "./support.ts";

const plane = await controlPlane();

function service(name: string, nodePort: number | undefined, spec: object = {}): Manifest {
  const ports = [{ port: 80, nodePort }];
  return manifest("Service", `default/${name}`, { spec: { type: "NodePort", ports, ...spec } });
}

describe.skipIf(plane === undefined)("before it writes, a restore", () => {
  if (plane === undefined) return;
  const other = otherUser(plane);
  const cluster = plane;
  let count = 0;

  async function storeWith(...manifests: readonly object[]): Promise<StoreBackend> {
    const store = await open(cluster, {
      store: `checks${count++}`,
      kinds: "all",
    });
    await store.restore(await snapshotOf(...manifests));
    return store;
  }

  /**
   * Returns the reason, which `validateRestore` must predict. Not even a harmless entry is written.
   */
  async function refusalOf(store: StoreBackend, ...manifests: readonly object[]): Promise<string> {
    const before = await store.snapshot();
    const snapshot = await snapshotOf(manifest("Namespace", "never-written"), ...manifests);
    const predicted = await failureOf(store.validateRestore?.(snapshot) ?? Promise.resolve());
    const error = await failureOf(store.restore(snapshot));
    expect(error).toMatchObject({ outcome: "none", reason: predicted.reason });
    expect(await store.snapshot()).toEqual(before);
    return error.reason;
  }

  test.for([
    ["node port", service("new-port", 30_001), service("old-port", 30_001)],
    [
      "cluster IP",
      service("new-ip", undefined, { clusterIP: "10.0.0.7" }),
      service("old-ip", undefined, { clusterIP: "10.0.0.7" }),
    ],
  ] as const)(
    "names a renamed Service that has the same %s, and finishes without it",
    async ([what, stored, restored]) => {
      const store = await storeWith(stored);
      const { name } = stored.metadata;
      expect(await refusalOf(store, restored)).toMatch(
        new RegExp(`${what} .* Service default/${name} .* delete it first`),
      );
      await store.delete({ kind: "Service", name });
      await store.restore(await snapshotOf(restored));
      expect(await other.exists(restored)).toBe(true);
    },
  );

  test("names another user's Service, a swap of ports, and a port that the snapshot uses twice", async () => {
    await other.create(service("theirs", 30_010));
    const store = await storeWith(service("a", 30_011), service("b", 30_012));
    expect(await refusalOf(store, service("c", 30_010))).toContain(
      "Service default/theirs outside this store",
    );
    expect(await refusalOf(store, service("a", 30_012), service("b", 30_011))).toContain(
      "delete that first",
    );
    expect(await refusalOf(store, service("a", undefined), service("c", 30_011))).toContain(
      "delete that first",
    );
    expect(await refusalOf(store, service("c", 30_013), service("d", 30_013))).toContain(
      "in the snapshot too",
    );
  });

  test("names a node port that is taken outside the namespaces that the user may list", async () => {
    await other.create(manifest("Namespace", "hidden"));
    await other.create({
      ...service("secret", 30_015),
      metadata: { name: "secret", namespace: "hidden" },
    });
    const rules = [{ apiGroups: [""], resources: ["services"], verbs: ["*"] }];
    const rbac = "rbac.authorization.k8s.io";
    await other.create({
      ...manifest("Role", "default/services", { rules }),
      apiVersion: `${rbac}/v1`,
    });
    const roleRef = { apiGroup: rbac, kind: "Role", name: "services" };
    const subjects = [{ kind: "User", name: "guest" }];
    await other.create(manifest("RoleBinding", "default/services", { roleRef, subjects }));
    const options = {
      bearerToken: cluster.guestToken,
      kinds: ["Service"],
      namespaces: ["default"],
    };
    const store = await vi.waitFor(() => open(cluster, options), 60_000);
    const error = await failureOf(store.restore(await snapshotOf(service("mine", 30_015))));
    expect(error).toMatchObject({
      outcome: "none",
      reason: expect.stringMatching(/cannot be restored.*already allocated/),
    });
  });

  test("orders Services that pass their ports on", async () => {
    const names = ["p", "q", "r", "s"];
    const store = await storeWith(...names.map((name, index) => service(name, 30_020 + index)));
    const moved = await snapshotOf(...names.map((name, index) => service(name, 30_021 + index)));
    await store.restore(moved);
    expect(await store.snapshot()).toEqual(moved);
  });

  const binding = (name: string) => ({
    roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name },
  });
  test.for([
    ["ConfigMap", { immutable: true, data: { a: "1" } }, { immutable: true, data: { a: "2" } }],
    ["Secret", { type: "example.com/one" }, { type: "example.com/two" }],
    ["Deployment", { spec: workload("one") }, { spec: workload("two") }],
    ["Job", { spec: jobSpec }, { spec: { ...jobSpec, completionMode: "Indexed", completions: 2 } }],
    ["RoleBinding", binding("one"), binding("two")],
  ] as const)("names a %s that cannot be changed in place", async ([kind, stored, restored]) => {
    const store = await storeWith(manifest(kind, "default/fixed", stored));
    const reason = await refusalOf(store, manifest(kind, "default/fixed", restored));
    expect(reason).toMatch(new RegExp(`${kind} default/fixed: .* delete the object first`));
  });

  test("names an object that is being deleted", async () => {
    const held = (data: object) =>
      manifest("ConfigMap", "default/held", { data }, { finalizers: ["example.com/hold"] });
    const store = await storeWith(held({ a: "1" }));
    await other.delete(held({}));
    expect(await refusalOf(store, held({ a: "2" }))).toContain("being deleted");
  });

  // This cluster has no garbage collector, so the restore always comes first.
  test("finds the unchanged dependents of a deleted owner, and gives them its new uid", async () => {
    const owner = manifest("ConfigMap", "default/deleted-owner");
    const dependent = manifest("Secret", "default/orphaned", {}, ownedBy(owner));
    const store = await storeWith(owner, dependent);
    await other.delete(owner);
    await store.restore(await snapshotOf(owner, dependent));
    expect((await other.get(dependent))?.metadata.ownerReferences).toMatchObject([
      { uid: (await other.get(owner))?.metadata.uid },
    ]);
  });

  test("does not judge an object by a definition that the snapshot replaces", async () => {
    const limited = (maximum: number) => {
      const definition = definitionOf("Sized");
      const openAPIV3Schema = {
        type: "object",
        properties: { size: { type: "integer", maximum } },
      };
      const versions = [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema } }];
      return { ...definition, spec: { ...definition.spec, versions } };
    };
    const sized = (size: number) => manifest("Sized", "default/one", { size });
    const store = await storeWith(limited(1), sized(1));
    expect(await refusalOf(store, limited(1), sized(2))).toContain("size");
    expect(await store.validateRestore?.(await snapshotOf(limited(2), sized(2)))).toEqual([]);
  });

  const size = { storage: "1Gi" };
  const accessModes = ["ReadWriteOnce"];
  const volume = (name: string, claimRef?: object) =>
    manifest("PersistentVolume", name, {
      spec: { accessModes, capacity: size, hostPath: { path: "/data" }, claimRef },
    });
  const claim = (name: string, volumeName?: string) =>
    manifest("PersistentVolumeClaim", `default/${name}`, {
      spec: { accessModes, resources: { requests: size }, volumeName },
    });
  const reservedFor = (name: string, uid?: string) => ({ namespace: "default", name, uid });

  test("warns of each claim that will not get its volume back", async () => {
    await other.create(volume("released", reservedFor("deleted", "earlier-uid")));
    await other.create(volume("taken", reservedFor("theirs", "their-uid")));
    await other.create(volume("waiting", reservedFor("expected")));
    const store = await storeWith();
    const snapshot = await snapshotOf(
      claim("deleted"),
      claim("late", "taken"),
      claim("orphan", "gone"),
      // These are fine.
      claim("expected"),
      claim("exported", "exported"),
      volume("exported", reservedFor("exported", "uid-in-another-cluster")),
      claim("new"),
      claim("paired", "paired"),
      volume("paired"),
    );
    const predicted = await store.validateRestore?.(snapshot);
    expect(predicted?.toSorted()).toEqual([
      expect.stringMatching(
        /^PersistentVolumeClaim default\/deleted: .* released .* new, empty volume; .*claimRef/,
      ),
      expect.stringMatching(/default\/late: .* reserved for the claim default\/theirs/),
      expect.stringMatching(/default\/orphan: its volume gone does not exist/),
    ]);
    const warnings: string[] = [];
    await store.restore(snapshot, { onWarning: (warning) => void warnings.push(warning) });
    expect(warnings.toSorted()).toEqual(predicted?.toSorted());
  });

  test("warns of claims that may get each other's volumes, unless a selector pairs them", async () => {
    const store = await storeWith();
    const inClass = (object: Manifest, storageClassName?: string, more: object = {}) => ({
      ...object,
      metadata: { ...object.metadata, labels: { disk: object.metadata.name } },
      spec: { ...Object(object).spec, storageClassName, ...more },
    });
    const byDefault = {
      apiVersion: "storage.k8s.io/v1",
      kind: "StorageClass",
      metadata: {
        name: "local",
        annotations: { "storageclass.kubernetes.io/is-default-class": "true" },
      },
      provisioner: "example.com/none",
    };
    const set = (name: string) =>
      manifest("StatefulSet", `default/${name}`, {
        spec: {
          ...workload(name),
          volumeClaimTemplates: [
            { metadata: { name: "data" }, spec: { storageClassName: "local" } },
          ],
        },
      });
    const withoutDefault = await snapshotOf(inClass(volume("one"), "local"), claim("by-default"));
    expect(await store.validateRestore?.(withoutDefault)).toEqual([]);
    const warnings = await store.validateRestore?.(
      await snapshotOf(
        byDefault,
        set("swapping"),
        inClass(volume("one"), "local"),
        inClass(volume("two"), "local"),
        inClass(claim("any"), "local"),
        inClass(claim("by-default")),
        // These are fine.
        set("paired"),
        claim("data-paired-0", "three"),
        volume("three"),
        inClass(claim("provisioned"), "cloud"),
        inClass(claim("selected"), "local", { selector: { matchLabels: { disk: "one" } } }),
      ),
    );
    expect(warnings?.toSorted()).toEqual([
      expect.stringMatching(/default\/any: .* may get that of another; set the claim's volumeName/),
      expect.stringMatching(/default\/by-default: .* may get that of another/),
      expect.stringMatching(/^StatefulSet default\/swapping: .* they may swap/),
    ]);
  });

  describe("with two volumes that name one claim", () => {
    const inPhase = (phase: string, object: Manifest) => ({ ...object, status: { phase } });
    const old = volume("old", reservedFor("data", "earlier-uid"));
    const current = volume("current", reservedFor("data", "later-uid"));
    const released = inPhase("Released", old);
    const policy = { ...Object(old).spec, persistentVolumeReclaimPolicy: "Delete" };

    async function warningsOf(manifests: readonly object[]): Promise<string[] | undefined> {
      const store = await open(cluster, { kinds: ["PersistentVolume", "PersistentVolumeClaim"] });
      return (await store.validateRestore?.(await snapshotOf(...manifests)))?.toSorted();
    }

    test.for([
      ["the status is lost", [old]],
      ["the claim names neither", [old, claim("data")]],
      ["the old one lacks its uid", [inPhase("Released", volume("old", reservedFor("data")))]],
      ["the old one is not retained", [{ ...released, spec: policy }]],
      ["only a third stays released", [old, { ...released, metadata: { name: "oldest" } }]],
    ] as const)("warns of both if %s", async ([, more]) => {
      expect(await warningsOf([current, ...more])).toEqual([
        expect.stringMatching(/^PersistentVolume current: the volume old .* claim default\/data,/),
        expect.stringMatching(/^PersistentVolume old: the volume current .* claim default\/data,/),
      ]);
    });

    test.for([
      ["the claim names one", [old, current, claim("data", "current")]],
      ["the old one stays released", [released, inPhase("Bound", current)]],
      ["the claimRef is empty", [volume("old", {}), volume("current", {})]],
      ["the namespaces differ", [current, volume("old", { namespace: "other", name: "data" })]],
    ] as const)("is silent if %s", async ([, manifests]) => {
      expect(await warningsOf(manifests)).toEqual([]);
    });
  });

  test("does not advise deleting a claim whose spec cannot be changed", async () => {
    const store = await storeWith(claim("grown", "one"));
    const reason = await refusalOf(store, claim("grown", "two"));
    expect(reason).toMatch(/default\/grown: .* can destroy the data/);
    expect(reason).not.toContain("delete the object first");
  });

  test("does not advise deleting an object that a claim depends on", async () => {
    const owner = (app: string) =>
      manifest("Deployment", "default/with-claim", { spec: workload(app) });
    const between = manifest("ConfigMap", "default/between", {}, ownedBy(owner("one")));
    const { spec } = Object(claim("owned"));
    const owned = manifest("PersistentVolumeClaim", "default/owned", { spec }, ownedBy(between));
    const store = await storeWith(owner("one"), between, owned);
    expect(await refusalOf(store, owner("two"), between, owned)).toContain("can destroy the data");
  });

  test("warns of a Pod whose node is missing, and of a token for another account", async () => {
    await other.create({ ...manifest("Node", "present"), apiVersion: "v1" });
    const { uid } = (await other.create(manifest("ServiceAccount", "default/robot"))).metadata;
    const pod = (name: string, nodeName?: string) =>
      manifest("Pod", `default/${name}`, {
        spec: { nodeName, containers: [{ name: "a", image: "a" }] },
      });
    const token = (name: string, issuedFor: string, data?: object) => {
      const annotations = {
        "kubernetes.io/service-account.name": "robot",
        "kubernetes.io/service-account.uid": issuedFor,
      };
      const type = "kubernetes.io/service-account-token";
      return manifest("Secret", `default/${name}`, { type, data }, { annotations });
    };
    const store = await storeWith();
    const warnings = await store.validateRestore?.(
      await snapshotOf(
        pod("lost", "missing"),
        token("void", "uid-in-another-cluster", { token: "eA==" }),
        // These are fine.
        pod("pinned", "present"),
        pod("free"),
        token("returning", uid, { token: "eA==" }),
        token("blank", "uid-in-another-cluster"),
      ),
    );
    expect(warnings?.toSorted()).toEqual([
      expect.stringMatching(/^Pod default\/lost: its node missing does not exist/),
      expect.stringMatching(/^Secret default\/void: its token works only/),
    ]);
  });

  test("warns of each Job or Pod that it would run again", async () => {
    const job = (name: string, suspend = false) =>
      manifest("Job", `default/${name}`, { spec: { ...jobSpec, suspend } });
    const pod = (name: string, restartPolicy?: string) =>
      manifest("Pod", `default/${name}`, {
        spec: { restartPolicy, containers: [{ name: "a", image: "a" }] },
      });
    const remaining = [job("remaining"), pod("remaining", "Never")];
    const store = await storeWith(...remaining);
    const snapshot = await snapshotOf(
      job("migration"),
      pod("once", "Never"),
      pod("retried", "OnFailure"),
      // None of these repeats finished work.
      ...remaining,
      job("suspended", true),
      pod("server"),
      pod("explicit-server", "Always"),
    );
    const predicted = await store.validateRestore?.(snapshot);
    expect(predicted?.toSorted()).toEqual([
      expect.stringMatching(/^Job default\/migration: .* runs even if it had finished/),
      expect.stringMatching(/^Pod default\/once: /),
      expect.stringMatching(/^Pod default\/retried: /),
    ]);
    const reported: string[] = [];
    await store.restore(snapshot, { onWarning: (line) => void reported.push(line) });
    expect(reported.toSorted()).toEqual(predicted?.toSorted());
  });

  test("a write that adds an owner undoes another client's edit of a schemaless map", async () => {
    const owner = manifest("Secret", "default/late-owner");
    const memo = manifest(
      "Loose",
      "default/one",
      { spec: { backup: { on: true } } },
      ownedBy(owner),
    );
    const store = await storeWith(definitionOf("Loose"), memo);
    for (const on of [false, null]) {
      await other.patch(memo, { spec: { backup: { on } }, metadata: { ownerReferences: null } });
      await store.apply("json", json(owner));
      await store.apply("json", json(memo));
      expect((await other.get(memo))?.["spec"]).toEqual({ backup: { on: true } });
    }
  });

  test("an apply returns the server's warnings", async () => {
    const store = await storeWith();
    const spec = {
      containers: [{ name: "a", image: "a" }],
      nodeSelector: { "beta.kubernetes.io/os": "linux" },
    };
    const { warnings } = await store.apply("json", json(manifest("Pod", "default/old", { spec })));
    expect(warnings).toEqual([
      expect.stringMatching(/deprecated .* use "kubernetes.io\/os" instead$/),
    ]);
  });
});
