/**
 * Snapshots and restores in a cluster whose real controllers collect garbage and finalize
 * Namespaces.
 */

import { BackendError, decodeSnapshot, formatReference, type StoreBackend } from "@engenho/sdk";
import { Random } from "@engenho/testbed/faults";
import { beforeAll, describe, expect, test, vi } from "vitest";
import { createKubeBackend } from "../src/index.ts";
import type { KubeObject } from "../src/objects/kube-object.ts";
import { definitionOf, groupOfTests } from "./kinds.ts";
import { jobSpec, type Manifest, manifest, otherUser, ownedBy, workload } from "./objects.ts";
import {
  requesterOf,
  controlPlane,
  failureOf,
  guestKubeconfig,
  json,
  open,
  snapshotOf,
  textOf,
} from "./support.ts";

const plane = await controlPlane({ withControllers: true });

/** Restores, and returns the reason for each resource that was kept. */
async function restore(
  store: StoreBackend,
  ...manifests: readonly object[]
): Promise<Record<string, string>> {
  const kept: Record<string, string> = {};
  await store.restore(await snapshotOf(...manifests), {
    onKept(ref, reason) {
      kept[formatReference(ref)] = reason;
    },
  });
  return kept;
}

describe.skipIf(plane === undefined)("a restore", () => {
  if (plane === undefined) return;
  const other = otherUser(plane);
  const request = requesterOf(plane);
  const openStore = (store: string) => open(plane, { store, kinds: "all" });

  /**
   * Resolves once the garbage collector has deleted an object that was orphaned after everything
   * written so far.
   */
  async function collectGarbage(name: string): Promise<void> {
    const missing = manifest("ConfigMap", "default/no-such-owner");
    const orphan = manifest("Secret", `default/orphan-${name}`, {}, ownedBy(missing));
    await other.create(orphan);
    await expect.poll(() => other.exists(orphan), { interval: 250 }).toBe(false);
  }

  /** Metadata with a reference to an owner that exists in this cluster. */
  async function ownedByLive(owner: Manifest): Promise<object> {
    const { apiVersion, kind, metadata } = owner;
    const uid = (await other.get(owner))?.metadata.uid;
    return { ownerReferences: [{ apiVersion, kind, name: metadata.name, uid }] };
  }

  beforeAll(async () => {
    const account = manifest("ServiceAccount", "default/default");
    await vi.waitUntil(() => other.exists(account), { timeout: 200_000, interval: 500 });
  });

  test("keeps a Namespace that holds objects of the snapshot or of another user", async () => {
    const store = await openStore("namespaces");
    const mine = manifest("ConfigMap", "mine/settings");
    const theirs = manifest("Secret", "shared/keys");
    await restore(store, manifest("Namespace", "mine"), manifest("Namespace", "shared"));
    await other.create(theirs);
    const removing = ["mine", "shared"].map((name) => ({ kind: "Namespace", name }));
    const staying = [{ kind: "ConfigMap", ...mine.metadata }];
    const predicted = await store.wouldKeep?.({ removing, staying });
    const kept = await restore(store, mine);
    expect(kept).toEqual({
      "Namespace mine": expect.stringContaining("ConfigMap mine/settings"),
      "Namespace shared": expect.stringContaining("Secret shared/keys"),
    });
    expect(predicted?.map(({ reason }) => reason)).toEqual(Object.values(kept));
    for (const name of ["mine", "shared"])
      expect(await other.get(manifest("Namespace", name))).toBeDefined();
  });

  test("removes a Namespace that holds only what controllers made for the removed objects", async () => {
    const store = await openStore("emptied");
    const namespace = manifest("Namespace", "emptied");
    await restore(
      store,
      namespace,
      manifest("Deployment", "emptied/web", { spec: workload("web") }),
      manifest("Service", "emptied/web", {
        spec: { selector: { app: "web" }, ports: [{ port: 80 }] },
      }),
    );
    const count = async (plural: string) =>
      (await request<{ items: unknown[] }>("GET", `/api/v1/namespaces/emptied/${plural}`)).items
        .length;
    await expect.poll(() => count("pods")).toBe(1);
    await expect.poll(() => count("endpoints")).toBe(1);
    // The ReplicaSet, Endpoints and EndpointSlice have copies of the store's marks.
    expect(decodeSnapshot(await store.snapshot())).toHaveLength(3);
    expect(await restore(store)).toEqual({});
    expect(await other.exists(namespace)).toBe(false);
  });

  test("keeps a definition that has objects of the snapshot or of another user, and removes an unused one", async () => {
    const store = await openStore("definitions");
    const mine = manifest("Pear", "default/mine");
    const theirs = manifest("Plum", "kube-public/theirs");
    const definitions = ["Pear", "Plum", "Lime"].map((kind) => definitionOf(kind));
    await restore(
      store,
      ...definitions,
      manifest("Plum", "default/old"),
      manifest("Lime", "default/old"),
    );
    await other.create(theirs);
    expect(await restore(store, mine)).toEqual({
      [`CustomResourceDefinition pears.${groupOfTests}`]: expect.stringContaining("default/mine"),
      [`CustomResourceDefinition plums.${groupOfTests}`]:
        expect.stringContaining("kube-public/theirs"),
    });
    expect(await other.get(theirs)).toBeDefined();
    expect(await other.exists(definitionOf("Lime"))).toBe(false);
  });

  test("keeps the owner of a Namespace that it keeps, and of an object in the snapshot", async () => {
    const store = await openStore("owners-kept");
    const tenant = manifest("PriorityClass", "tenant", { value: 1 });
    const owner = manifest("ConfigMap", "default/kept-owner");
    const dependent = manifest("Secret", "default/kept-dependent", {}, ownedBy(owner));
    await store.apply("json", json(tenant));
    await restore(
      store,
      tenant,
      owner,
      dependent,
      manifest("Namespace", "tenant", {}, ownedBy(tenant)),
    );
    await other.create(manifest("Secret", "tenant/keys"));
    expect(Object.keys(await restore(store, dependent)).toSorted()).toEqual([
      "ConfigMap default/kept-owner",
      "Namespace tenant",
      "PriorityClass tenant",
    ]);
  });

  test("keeps what another user's objects depend on, but not for objects that controllers made", async () => {
    const store = await openStore("depended-on");
    await other.create(manifest("Namespace", "needed"));
    await expect.poll(() => other.exists(manifest("ServiceAccount", "needed/default"))).toBe(true);
    const settings = manifest("ConfigMap", "needed/settings");
    const tier = manifest("PriorityClass", "tier", { value: 1 });
    const [used, unused] = ["used", "unused"].map((name) =>
      manifest("Deployment", `needed/${name}`, { spec: workload(name) }),
    ) as [Manifest, Manifest];
    await restore(store, settings, tier, used, unused, manifest("ServiceAccount", "needed/robot"));
    const pods = async () =>
      (await request<{ items: KubeObject[] }>("GET", "/api/v1/namespaces/needed/pods")).items;
    await expect.poll(pods).toHaveLength(2);
    const podName = (await pods()).find(({ metadata }) => metadata.name.startsWith("used"))
      ?.metadata.name;
    const annotations = { "kubernetes.io/service-account.name": "robot" };
    const type = "kubernetes.io/service-account-token";
    const theirs = [
      manifest("Secret", "needed/token", { type }, { annotations }),
      manifest("Secret", "needed/of-settings", {}, await ownedByLive(settings)),
      manifest(
        "Secret",
        "needed/of-pod",
        {},
        await ownedByLive(manifest("Pod", `needed/${podName}`)),
      ),
      manifest("Secret", "kube-public/of-tier", {}, await ownedByLive(tier)),
    ];
    for (const object of theirs) await other.create(object);
    const removing = decodeSnapshot(await store.snapshot()).map(({ ref }) => ref);
    const predicted = (await store.wouldKeep?.({ removing, staying: [] })) ?? [];
    const kept = await restore(store);
    expect(kept).toEqual({
      "ConfigMap needed/settings": expect.stringContaining("Secret needed/of-settings"),
      "Deployment needed/used": expect.stringContaining("Secret needed/of-pod"),
      "PriorityClass tier": expect.stringContaining("Secret kube-public/of-tier"),
      "ServiceAccount needed/robot": expect.stringContaining("Secret needed/token"),
    });
    expect(
      Object.fromEntries(predicted.map(({ ref, reason }) => [formatReference(ref), reason])),
    ).toEqual(kept);
    await collectGarbage("depended-on");
    for (const object of theirs) expect(await other.get(object)).toBeDefined();
    expect(await other.exists(unused)).toBe(false);
  });

  test("points owner references at the owners' new uids, and drops those without an owner", async () => {
    const store = await openStore("owners");
    const cronJob = manifest("CronJob", "default/nightly", {
      spec: { schedule: "0 0 1 1 *", suspend: true, jobTemplate: { spec: jobSpec } },
    });
    const job = manifest("Job", "default/manual", { spec: jobSpec }, ownedBy(cronJob));
    // By kind alone, a ConfigMap would be written before its owner.
    const notes = manifest("ConfigMap", "default/notes", {}, ownedBy(job));
    const stray = manifest(
      "Secret",
      "default/stray",
      {},
      ownedBy(manifest("ConfigMap", "default/gone")),
    );
    await restore(store, cronJob, job, notes, stray);
    await collectGarbage("owners");
    const uidOf = async (object: Manifest) => (await other.get(object))?.metadata.uid;
    const ownersOf = async (object: Manifest) =>
      (await other.get(object))?.metadata.ownerReferences;
    expect(await ownersOf(job)).toMatchObject([{ uid: await uidOf(cronJob) }]);
    expect(await ownersOf(notes)).toMatchObject([{ uid: await uidOf(job) }]);
    expect(await other.get(stray)).toBeDefined();
    expect(await textOf(store, { kind: "Job", name: "manual" }, "json")).toBe(JSON.stringify(job));
    expect(await textOf(store, { kind: "Secret", name: "stray" }, "json")).not.toContain("gone");
  });

  test("writes accounts before their tokens, and classes before Pods", async () => {
    const store = await openStore("order");
    const annotations = {
      "kubernetes.io/service-account.name": "robot",
      "kubernetes.io/service-account.uid": "00000000-0000-4000-8000-000000000000",
    };
    const token = manifest(
      "Secret",
      "default/a-robot",
      { type: "kubernetes.io/service-account-token" },
      { annotations },
    );
    const secrets = Array.from({ length: 80 }, (_, index) =>
      manifest("Secret", `default/s${index}`),
    );
    const spec = { priorityClassName: "urgent", containers: [{ name: "a", image: "a" }] };
    await restore(
      store,
      token,
      ...secrets,
      manifest("ServiceAccount", "default/robot"),
      manifest("Pod", "default/urgent", { spec }),
      manifest("PriorityClass", "urgent", { value: 10 }),
    );
    await expect.poll(async () => (await other.get(token))?.["data"]).toHaveProperty("token");
  });

  test("of edited objects has the edits, and nothing that the cluster had allocated", async () => {
    const store = await openStore("edited");
    const job = manifest("Job", "default/edited", { spec: jobSpec });
    const ports = [{ port: 80 }];
    const service = manifest(
      "Service",
      "default/edited",
      { spec: { type: "NodePort", ports } },
      { labels: { v: "1" } },
    );
    const storage = { accessModes: ["ReadWriteOnce"], storageClassName: "" };
    const claimSpec = { ...storage, resources: { requests: { storage: "1Gi" } } };
    const claim = manifest(
      "PersistentVolumeClaim",
      "default/edited",
      { spec: claimSpec },
      { labels: { v: "1" } },
    );
    const volumeSpec = { ...storage, capacity: { storage: "1Gi" }, hostPath: { path: "/data" } };
    await other.create(manifest("PersistentVolume", "disk", { spec: volumeSpec }));
    await restore(store, job, service, claim);
    await expect.poll(async () => (await other.get(claim))?.["spec"]).toHaveProperty("volumeName");
    await other.patch(job, { spec: { suspend: false, backoffLimit: 2 } });
    for (const each of [service, claim])
      await other.patch(each, { metadata: { labels: { v: "2" } } });
    const shown = async ({ kind }: Manifest) =>
      JSON.parse(await textOf(store, { kind, name: "edited" }, "json"));
    expect(await shown(job)).toEqual({
      ...job,
      spec: { ...jobSpec, suspend: false, backoffLimit: 2 },
    });
    for (const each of [service, claim])
      expect(await shown(each)).toEqual({
        ...each,
        metadata: { ...each.metadata, labels: { v: "2" } },
      });
    const backup = await store.snapshot();
    const { clusterIP } = ((await other.get(service))?.["spec"] ?? {}) as { clusterIP?: string };
    expect(clusterIP).toBeDefined();
    await restore(store);
    await other.create(manifest("Service", "default/squatter", { spec: { clusterIP, ports } }));
    await store.restore(backup);
    expect((await other.get(service))?.metadata.labels).toMatchObject({ v: "2" });
  });

  test("writes nothing if another user has one of its objects", async () => {
    const store = await openStore("foreign");
    const snapshot = await snapshotOf(
      manifest("Namespace", "default"),
      manifest("Namespace", "unwritten"),
    );
    expect(await failureOf(store.restore(snapshot))).toMatchObject({
      code: "conflict",
      outcome: "none",
      reason: expect.stringContaining("adopt=true"),
    });
    expect(store.resourceCount()).toBe(0);
  });

  test(
    "and random applies and deletes never change or delete another user's objects",
    { timeout: 1_800_000 },
    async () => {
      const seed = Number(process.env["SEED"]);
      console.log(`seed ${seed}`);
      const random = new Random(seed);
      const store = await openStore("random");
      const containers = [
        manifest("Namespace", "r0"),
        manifest("Namespace", "r1"),
        manifest("Namespace", "r2"),
        definitionOf("Fig"),
        definitionOf("Date"),
      ] as const;
      const randomObject = (): Manifest => {
        const kind = random.pick(["ConfigMap", "Secret", "Fig", "Date"]);
        const labels = { value: String(random.below(3)) };
        return manifest(kind, `r${random.below(3)}/${random.pick(["a", "b"])}`, {}, { labels });
      };
      const theirs = new Map<Manifest, KubeObject>();
      const createAsOther = async (object: Manifest): Promise<void> => {
        // The name may be taken, or the namespace or kind may be missing.
        const created = await other.create(object).catch(() => undefined);
        if (created !== undefined) theirs.set(object, created);
      };
      const owner = manifest("ConfigMap", "r2/owner");
      await restore(store, ...containers, manifest("Fig", "r1/a"), owner);
      // The random deletes never name this owner, because an explicit delete cascades.
      await createAsOther(manifest("Secret", "r2/dependent", {}, await ownedByLive(owner)));
      await createAsOther(manifest("Secret", "r0/a"));
      await createAsOther(manifest("Fig", "r1/b"));
      expect(theirs.size).toBe(3);
      const backups: [Uint8Array, ...Uint8Array[]] = [await store.snapshot()];
      let restores = 0;
      const restoreAndCheck = async (snapshot: Uint8Array): Promise<void> => {
        await store.restore(snapshot);
        restores++;
        for (const { ref } of decodeSnapshot(snapshot))
          expect((await store.live?.(ref))?.object["metadata"]).not.toHaveProperty(
            "deletionTimestamp",
          );
      };
      type Step = () => Promise<unknown>;
      const steps: readonly [Step, ...Step[]] = [
        () => store.apply("json", json(random.pick([randomObject(), random.pick(containers)]))),
        () => {
          const { kind, apiVersion, metadata } = randomObject();
          const { name, namespace = "" } = metadata;
          return store.delete({
            kind: apiVersion === "v1" ? kind : `${kind}.${groupOfTests}`,
            name,
            namespace,
          });
        },
        async () => {
          const some = containers.filter(() => random.below(2) === 0);
          await restoreAndCheck(await snapshotOf(...some, randomObject(), randomObject()));
        },
        async () => backups.push(await store.snapshot()),
        () => restoreAndCheck(random.pick(backups)),
        () => createAsOther(randomObject()),
      ];
      const refusals = new Set(["conflict", "invalid_reference", "not_found"]);
      for (let step = 0; step < (process.env["SOAK"] === "true" ? 600 : 48); step++) {
        await random
          .pick(steps)()
          .catch((error: unknown) => {
            if (!BackendError.is(error) || !refusals.has(error.code)) throw error;
          });
        for (const [object, created] of theirs) {
          expect((await other.get(object))?.metadata, `step ${step}`).toEqual(created.metadata);
          expect(
            await other.get(manifest("Namespace", object.metadata.namespace ?? "")),
          ).toBeDefined();
        }
      }
      // Whatever the seed, the last restore tries to remove every Namespace and definition.
      await restoreAndCheck(await snapshotOf());
      for (const [object, created] of theirs)
        expect((await other.get(object))?.metadata).toEqual(created.metadata);
      expect(await other.get(manifest("Namespace", "r0"))).toBeDefined();
      console.log(`${restores} restores succeeded beside ${theirs.size} objects of another user`);
    },
  );

  test("by a user with the admin role in one namespace works in the context's namespace", async () => {
    await other.create(manifest("Namespace", "team"));
    await other.create(
      manifest("RoleBinding", "team/guest", {
        roleRef: { kind: "ClusterRole", name: "admin" },
        subjects: [{ kind: "User", name: "guest" }],
      }),
    );
    const asGuest = requesterOf({ ...plane, token: plane.guestToken });
    await expect.poll(() => asGuest("GET", "/api/v1/namespaces/team/secrets")).toBeDefined();
    await using store = await createKubeBackend({
      kubeconfig: await guestKubeconfig(plane, "team"),
      timeoutMs: 60_000,
    });
    expect(store.capabilities.defaultNamespace).toBe("team");
    const { ref } = await store.apply("json", json(manifest("ConfigMap", "settings")));
    expect(ref.namespace).toBe("team");
    const backup = await store.snapshot();
    await store.delete(ref);
    await store.restore(backup);
    expect((await store.list("ConfigMap", "team", "json")).items).toHaveLength(1);
    expect(await failureOf(store.list("ConfigMap", "default", "json"))).toMatchObject({
      code: "permission_denied",
      reason: expect.stringContaining("namespaces=default"),
    });
  });

  test("cannot use a snapshot that silently lacks Secrets, because a user who may not list them gets none", async () => {
    await other.create(manifest("Namespace", "viewed"));
    await other.create(
      manifest("RoleBinding", "viewed/guest", {
        roleRef: { kind: "ClusterRole", name: "view" },
        subjects: [{ kind: "User", name: "guest" }],
      }),
    );
    const asGuest = requesterOf({ ...plane, token: plane.guestToken });
    await expect.poll(() => asGuest("GET", "/api/v1/namespaces/viewed/configmaps")).toBeDefined();
    await using store = await createKubeBackend({
      kubeconfig: await guestKubeconfig(plane, "viewed"),
      timeoutMs: 60_000,
    });
    expect((await store.list("ConfigMap", "viewed", "json")).items).toEqual([]);
    expect(await failureOf(store.snapshot())).toMatchObject({
      code: "permission_denied",
      reason: expect.stringContaining("Secret"),
    });
  });
});
