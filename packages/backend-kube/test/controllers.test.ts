/** What the cluster's controllers and webhooks do with the objects of a restore or a move. */

import { decodeSnapshot, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { asMovePlan } from "@engenho/sdk/internal";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { editedAt, startEditingWebhook } from "./editing-webhook.ts";
import { jobSpec, type Manifest, manifest, otherUser, ownedBy, workload } from "./objects.ts";
import { isWrite, startProxy } from "./proxy.ts";
import {
  controlPlane,
  failureOf,
  json,
  makeGuestAdmin,
  open,
  requesterOf,
  snapshotOf,
} from "./support.ts";

const plane = await controlPlane({
  withControllers: true,
  flags: ["--enable-admission-plugins=OwnerReferencesPermissionEnforcement"],
});
if (plane !== undefined) await startEditingWebhook(plane);

const kinds = [
  "ConfigMap",
  "CronJob",
  "Job",
  "Namespace",
  "PersistentVolume",
  "PersistentVolumeClaim",
  "Role",
  "Secret",
  "Service",
];

const hold = { finalizers: ["example.com/hold"] };
const storage = { accessModes: ["ReadWriteOnce"], storageClassName: "" };

function volume(name: string, spec: object, metadata: object = {}): Manifest {
  const disk = { capacity: { storage: "1Gi" }, csi: { driver: "none", volumeHandle: name } };
  return manifest("PersistentVolume", name, { spec: { ...storage, ...disk, ...spec } }, metadata);
}

function claim(name: string, volumeName?: string, metadata: object = {}): Manifest {
  const spec = { ...storage, resources: { requests: { storage: "1Gi" } }, volumeName };
  return manifest("PersistentVolumeClaim", `default/${name}`, { spec }, metadata);
}

/** A volume and its claim, as kubectl shows them in another cluster. */
function exportedPair(name: string, policy: string, labels: object = {}): [Manifest, Manifest] {
  const claimRef = { namespace: "default", name, uid: "uid-in-another-cluster" };
  const annotations = { "pv.kubernetes.io/bind-completed": "yes" };
  return [
    volume(name, { claimRef, persistentVolumeReclaimPolicy: policy }, { labels }),
    claim(name, name, { annotations, labels }),
  ];
}

function service(path: string): Manifest {
  return manifest("Service", path, { spec: { clusterIP: "None" } });
}

async function restore(store: StoreBackend, ...manifests: readonly object[]): Promise<string[]> {
  const lines: string[] = [];
  await store.restore(await snapshotOf(...manifests), {
    onWarning: (warning) => void lines.push(warning),
    onKept: ({ name }, reason) => void lines.push(`kept ${name}: ${reason}`),
  });
  return lines;
}

describe.skipIf(plane === undefined)("with controllers", () => {
  if (plane === undefined) return;
  const cluster = plane;
  const other = otherUser(plane);
  const request = requesterOf(plane);
  let count = 0;

  /** A store, and the requests that it has sent, as `PATCH secrets/name` or `read secrets/name`. */
  async function recordedStore(options: object = {}) {
    const requests: string[] = [];
    const proxy = await startProxy(cluster, (path, method) => {
      const target = path.replace(/\?.*/, "").split("/").slice(-2).join("/");
      if (!path.includes("watch=1"))
        requests.push(`${isWrite(path, method) ? method : "read"} ${target}`);
      return undefined;
    });
    const store = await open(cluster, { ...proxy.access, store: `s${count++}`, kinds, ...options });
    const writes = () => requests.splice(0).filter((line) => !line.startsWith("read"));
    return { store, requests, writes };
  }

  const live = async (object: Manifest) => Object(await other.get(object));
  const phaseOf = async (object: Manifest) => (await live(object)).status?.phase;
  const claimUidIn = async (object: Manifest) => (await live(object)).spec.claimRef.uid;

  async function expectOwned(dependent: Manifest, owner: Manifest): Promise<void> {
    const { uid } = (await live(owner)).metadata;
    expect((await live(dependent)).metadata.ownerReferences).toMatchObject([{ uid }]);
  }

  async function expectBound([disk, user]: readonly [Manifest, Manifest]): Promise<void> {
    await expect.poll(() => phaseOf(user)).toBe("Bound");
    expect(await claimUidIn(disk)).toBe((await live(user)).metadata.uid);
  }

  /** Gives the user `guest` these verbs in the whole cluster, until the test ends. */
  async function grant(resources: readonly string[], verbs: readonly string[]): Promise<object> {
    const metadata = { name: `grant${count++}` };
    const root = "/apis/rbac.authorization.k8s.io/v1";
    const rules = [{ apiGroups: [""], resources, verbs }];
    await request("POST", `${root}/clusterroles`, { metadata, rules });
    await request("POST", `${root}/clusterrolebindings`, {
      metadata,
      roleRef: { kind: "ClusterRole", ...metadata },
      subjects: [{ kind: "User", name: "guest" }],
    });
    const binding = `${root}/clusterrolebindings/${metadata.name}`;
    onTestFinished(async () => void (await request("DELETE", binding)));
    const asGuest = requesterOf({ ...cluster, token: cluster.guestToken });
    await vi.waitFor(() => asGuest("GET", `/api/v1/${resources[0]}`), 60_000);
    return { bearerToken: cluster.guestToken };
  }

  const allButDelete = ["get", "list", "watch", "create", "patch"];

  describe("an exported volume", () => {
    test.for(["Delete", "Retain"])("is bound to its new claim (%s)", async (policy) => {
      const { store, writes } = await recordedStore();
      const pair = exportedPair(`new-${policy.toLowerCase()}`, policy);
      expect(await restore(store, ...pair)).toEqual([]);
      await expectBound(pair);
      writes();
      await restore(store, ...pair);
      expect(writes()).toEqual([]);
    });

    test("keeps its claim's uid through changes, whatever the manifest has", async () => {
      const { store } = await recordedStore();
      const pair = exportedPair("changed", "Retain");
      await restore(store, ...pair);
      await expectBound(pair);
      const { uid } = (await live(pair[1])).metadata;
      // Only the store then owns the uid, as in a volume that an earlier release has written.
      await restore(store, ...exportedPair("changed", "Retain", { v: "1" }));
      const { managedFields } = (await live(pair[0])).metadata;
      await other.patch(pair[0], {
        metadata: {
          managedFields: managedFields.filter((each: object) => Object(each).manager === "engenho"),
        },
      });
      const claimRef = { namespace: "default", name: "changed" };
      await store.apply("json", json(volume("changed", { claimRef })));
      expect(await claimUidIn(pair[0])).toBe(uid);

      const guest = await grant(["persistentvolumes"], allButDelete);
      const blind = await open(cluster, { ...guest, kinds: ["PersistentVolume"], adopt: true });
      await blind.apply("json", json(exportedPair("changed", "Retain", { v: "2" })[0]));
      await expectBound(pair);

      await other.delete(pair[1]);
      await expect.poll(() => phaseOf(pair[0])).toBe("Released");
      await blind.apply("json", json(exportedPair("changed", "Retain", { v: "3" })[0]));
      expect(await claimUidIn(pair[0])).toBe(uid);
    });

    test("that was retained to save its disk does not get its old policy back too early", async () => {
      const { store } = await recordedStore();
      const pair = exportedPair("saved", "Delete");
      await restore(store, ...pair);
      await expectBound(pair);
      await other.patch(pair[0], { spec: { persistentVolumeReclaimPolicy: "Retain" } });
      const guest = await grant(["persistentvolumes"], allButDelete);
      const blind = await open(cluster, { ...guest, kinds: ["PersistentVolume"], adopt: true });
      expect(await blind.validateRestore?.(await snapshotOf(pair[0]))).toEqual([
        expect.stringContaining("no longer be retained"),
      ]);
      await other.delete(pair[1]);
      await expect.poll(() => phaseOf(pair[0])).toBe("Released");
      expect(await failureOf(restore(store, ...pair))).toMatchObject({
        outcome: "none",
        reason: expect.stringMatching(/would destroy its disk.*"claimRef":\{"uid":null\}/),
      });
      await other.patch(pair[0], { spec: { claimRef: { uid: null } } });
      expect(await restore(store, ...pair)).toEqual([]);
      await expectBound(pair);
    });

    test("that stays released is restored, and can be given to a new claim", async () => {
      const { store } = await recordedStore();
      const pair = exportedPair("stays", "Delete");
      const provisioner = { annotations: { "pv.kubernetes.io/provisioned-by": "none" } };
      await restore(store, ...pair);
      await other.patch(pair[0], { metadata: provisioner });
      await expectBound(pair);
      await other.delete(pair[1]);
      await expect.poll(() => phaseOf(pair[0])).toBe("Released");
      expect(await restore(store, pair[0])).toEqual([]);

      const { uid } = (await other.create(claim("stays", undefined, { labels: { new: "yes" } })))
        .metadata;
      const claimRef = { namespace: "default", name: "stays", uid };
      await store.apply("json", json(volume("stays", { claimRef })));
      expect(await claimUidIn(pair[0])).toBe(uid);
    });

    test.for(["with", "without"])("%s a uid gives a lost claim its volume back", async (word) => {
      const { store } = await recordedStore();
      const name = `lost-${word}`;
      const pair = exportedPair(name, "Retain");
      if (word === "without") pair[0] = volume(name, { claimRef: { namespace: "default", name } });
      await restore(store, ...pair);
      await expectBound(pair);
      await other.delete(pair[0]);
      await other.patch(pair[0], { metadata: { finalizers: null } });
      await expect.poll(() => phaseOf(pair[1])).toBe("Lost");
      await restore(store, ...pair);
      await expectBound(pair);
    });

    test("stays released only if that destroys nothing", async () => {
      const { store } = await recordedStore();
      const status = { phase: "Released" };
      const [retained] = exportedPair("released-retain", "Retain");
      const [deleted] = exportedPair("released-delete", "Delete");
      await restore(store, { ...retained, status }, { ...deleted, status });
      expect(await claimUidIn(retained)).toBe("uid-in-another-cluster");
      expect(await claimUidIn(deleted)).toBeUndefined();
    });

    test("that stays keeps a claim which the snapshot lacks, unless it is retained", async () => {
      const { store } = await recordedStore();
      const pairs = [exportedPair("fatal", "Delete"), exportedPair("safe", "Retain")];
      await restore(store, ...pairs.flat());
      for (const pair of pairs) await expectBound(pair);
      expect(await restore(store, ...pairs.map(([disk]) => disk))).toEqual([
        "kept fatal: the cluster would delete PersistentVolume fatal with it",
      ]);
    });
  });

  describe("an unchanged object that is being deleted", () => {
    const pending = { code: "conflict", outcome: "pending" };

    test("is named with its volume, and holds nothing else back", async () => {
      const { store } = await recordedStore();
      const [disk] = exportedPair("held", "Delete");
      const held = claim("held", "held", hold);
      const [old, added] = ["old", "added"].map((name) => manifest("Secret", `default/${name}`));
      await restore(store, disk, held, old as Manifest);
      await expectBound([disk, held]);
      await other.delete(held);
      const snapshot = await snapshotOf(disk, held, added as Manifest);
      expect(await store.validateRestore?.(snapshot)).toEqual([
        expect.stringMatching(/^PersistentVolume held: it is being deleted/),
        expect.stringMatching(/^PersistentVolume held: its disk will be destroyed .*Retain/),
        expect.stringMatching(/^PersistentVolumeClaim default\/held: it is being deleted/),
      ]);
      expect(await failureOf(store.restore(snapshot))).toMatchObject({
        ...pending,
        reason: expect.stringMatching(/PersistentVolume held: .*Claim default\/held: /),
      });
      expect(await store.snapshot()).toEqual(snapshot);
    });

    test.for(["has", "lacks"])(
      "is named if its Namespace is, which the snapshot %s",
      async (word) => {
        const { store } = await recordedStore();
        const namespace = manifest("Namespace", word);
        const content = manifest("ConfigMap", `${word}/content`, {}, hold);
        await restore(store, namespace, content);
        await other.delete(namespace);
        const restored = word === "has" ? [namespace, content] : [content];
        expect(await failureOf(restore(store, ...restored))).toMatchObject({
          ...pending,
          reason: expect.stringContaining(`ConfigMap ${word}/content`),
        });
      },
    );

    test("is saved from an owner outside the store, which waits for a finalizer", async () => {
      const { store } = await recordedStore();
      const owner = manifest("ConfigMap", "default/theirs", {}, hold);
      const secret = manifest("Secret", "default/of-theirs", {}, ownedBy(owner));
      await other.create(owner);
      await restore(store, secret);
      await expectOwned(secret, owner);
      await other.delete(owner);
      expect(await restore(store, secret)).toEqual([expect.stringContaining("lost the reference")]);
      expect((await live(secret)).metadata.ownerReferences).toBeUndefined();
    });

    test("is named if another client has set the reference to such an owner", async () => {
      const { store } = await recordedStore();
      const owner = manifest("ConfigMap", "default/adopter", {}, hold);
      const secret = manifest("Secret", "default/adopted");
      const { uid } = (await other.create(owner)).metadata;
      await restore(store, secret);
      const ownerReferences = [{ apiVersion: "v1", kind: "ConfigMap", name: "adopter", uid }];
      await other.patch(secret, { metadata: { ownerReferences } });
      expect(await restore(store, secret)).toEqual([]);
      await other.delete(owner);
      expect(await failureOf(restore(store, secret))).toMatchObject(pending);
    });
  });

  describe("a dependent", () => {
    test("is written before and after its owner, unless it is a workload", async () => {
      const { store, writes } = await recordedStore();
      const owner = manifest("CronJob", "default/order", {
        spec: { schedule: "0 0 1 1 *", suspend: true, jobTemplate: { spec: jobSpec } },
      });
      const dependents = [
        manifest("Role", "default/order", {}, ownedBy(owner)),
        manifest("Secret", "default/order", {}, ownedBy(owner)),
        claim("order", undefined, ownedBy(owner)),
        manifest("Job", "default/order", { spec: jobSpec }, ownedBy(owner)),
      ];
      await restore(store, owner, ...dependents);
      // A write is repeated if a controller has just changed the object.
      const plurals = writes().map((line) => line.replace(/PATCH (\w+).*/, "$1"));
      expect(plurals.slice(0, 4)).toEqual([
        "roles",
        "secrets",
        "persistentvolumeclaims",
        "cronjobs",
      ]);
      expect(plurals.filter((plural) => plural === "jobs")).toHaveLength(1);
      for (const dependent of dependents) await expectOwned(dependent, owner);
      await restore(store, owner, ...dependents);
      expect(writes()).toEqual([]);
    });

    test.for(["new", "existing"])("keeps the edits of a webhook (%s owner)", async (state) => {
      const { store } = await recordedStore();
      const owner = service(`default/${state}`);
      if (state === "existing") await restore(store, owner);
      const edited = (edits: Record<string, unknown>) => ({
        ...ownedBy(owner),
        ...editedAt(edits),
      });
      const objects = [
        manifest(
          "ConfigMap",
          `default/${state}`,
          { data: { host: "a", port: "5432", debug: "on" } },
          edited({ "/data/host": "b", "/data/port": "6432", "/data/debug": null }),
        ),
        claim(state, undefined, edited({ "/spec/storageClassName": "fast" })),
        // The store cannot see this edit, because the server itself reformats quantities.
        claim(`${state}-size`, undefined, edited({ "/spec/resources/requests/storage": "2Gi" })),
      ];
      expect(await restore(store, owner, ...objects)).toEqual([]);
      expect(await Promise.all(objects.map(live))).toMatchObject([
        {},
        { spec: { storageClassName: "fast" } },
        { spec: { resources: { requests: { storage: "2Gi" } } } },
      ]);
      expect((await live(objects[0] as Manifest)).data).toEqual({ host: "b", port: "6432" });
      for (const object of objects) await expectOwned(object, owner);
    });

    test("reads as written, with values that the server leaves out", async () => {
      const { store } = await recordedStore({ kinds: [...kinds, "Node"] });
      const owner = { ...manifest("Node", "zero"), apiVersion: "v1" };
      const csi = { driver: "none", volumeHandle: "zero", readOnly: false };
      const disk = volume("zero", { csi, storageClassName: "zero" }, ownedBy(owner));
      await restore(store, owner, disk);
      await expectOwned(disk, owner);
      expect(await store.snapshot()).toEqual(await snapshotOf(owner, disk));
    });

    test("that the user may not link later is restored with a warning", async () => {
      const guest = await grant(["secrets", "services"], allButDelete);
      const { store } = await recordedStore({ ...guest, kinds: ["Secret", "Service"] });
      const owner = service("default/few-rights");
      const secret = (a: string) =>
        manifest("Secret", "default/few-rights", { data: { a } }, ownedBy(owner));
      const warnings = [
        expect.stringMatching(/^Secret default\/few-rights: its owner reference is missing/),
      ];
      expect(await restore(store, owner, secret("MQ=="))).toEqual(warnings);
      expect(await restore(store, owner, secret("MQ=="))).toEqual(warnings);
      await other.patch(secret(""), { data: { a: "Mg==" } });
      expect(await restore(store, owner, secret("MQ=="))).toEqual(warnings);
      expect((await live(secret(""))).data).toEqual({ a: "MQ==" });
      expect(await restore(store, owner, secret("Mw=="))).toEqual(warnings);
      expect((await live(secret(""))).data).toEqual({ a: "Mw==" });

      const unowned = manifest("Secret", "default/unowned");
      await store.apply("json", json(unowned));
      const owned = manifest("Secret", "default/unowned", {}, ownedBy(owner));
      expect(await failureOf(store.apply("json", json(owned)))).toMatchObject({
        code: "permission_denied",
      });
    });
  });

  describe("a disk", () => {
    const [administrator, team] = ["an administrator", "a user who may not list volumes"];
    const users = [administrator, team];
    const diskKinds = ["Deployment", "PersistentVolumeClaim", "Pod", "StatefulSet"];
    const containers = [{ name: "a", image: "a" }];

    /** A store in a namespace of its own, whose storage class has the same name. */
    async function site(user: string) {
      const namespace = `disks${count++}`;
      await other.create(manifest("Namespace", namespace));
      await makeGuestAdmin(cluster, namespace);
      const bearerToken = user === administrator ? cluster.token : cluster.guestToken;
      const store = await open(cluster, {
        bearerToken,
        kinds: diskKinds,
        namespaces: [namespace],
      });
      const spec = { ...Object(claim("any")).spec, storageClassName: namespace };
      const claimOf = (name: string, metadata: object = {}) =>
        manifest("PersistentVolumeClaim", `${namespace}/${name}`, { spec }, metadata);
      const podOf = (name: string, volumes: readonly object[] = []) =>
        manifest("Pod", `${namespace}/${name}`, { spec: { containers, volumes } });
      const setOf = (replicas: number, whenDeleted?: string) =>
        manifest("StatefulSet", `${namespace}/app`, {
          spec: {
            ...workload("app"),
            replicas,
            podManagementPolicy: "Parallel",
            persistentVolumeClaimRetentionPolicy: { whenDeleted },
            volumeClaimTemplates: [{ metadata: { name: "data" }, spec }],
          },
        });
      const ephemeral = (name: string) => ({ name, ephemeral: { volumeClaimTemplate: { spec } } });

      /** Gives the claim a volume, once that claim exists. */
      async function bind(name: string, persistentVolumeReclaimPolicy = "Delete"): Promise<void> {
        const claimRef = { namespace, name };
        const fields = { claimRef, persistentVolumeReclaimPolicy, storageClassName: namespace };
        await other.create(volume(`${namespace}-${name}`, fields));
        await expect.poll(() => phaseOf(claimOf(name))).toBe("Bound");
      }

      /** As an operator does it, so that only the disk is a reason to keep the Pod. */
      async function giveClaim(pod: Manifest, name: string): Promise<void> {
        const { uid } = (await live(pod)).metadata;
        const owner = { apiVersion: "v1", kind: "Pod", name: pod.metadata.name, uid };
        await other.create(claimOf(name, { ownerReferences: [{ ...owner, controller: true }] }));
        await bind(name);
      }

      /** Why the store's resources may not move, by their names. */
      async function refusals(
        staying: readonly ResourceRef[] = [],
      ): Promise<Record<string, string>> {
        const removing = decodeSnapshot(await store.snapshot()).map(({ ref }) => ref);
        const kept = (await store.wouldKeep?.(asMovePlan({ removing, staying }))) ?? [];
        return Object.fromEntries(kept.map(({ ref, reason }) => [ref.name, reason]));
      }

      return { namespace, store, claimOf, podOf, setOf, ephemeral, bind, giveClaim, refusals };
    }

    const refusalFor = (user: string, name: string): unknown =>
      expect.stringMatching(
        user === administrator
          ? `-${name}, whose reclaim policy is Delete`
          : `may list PersistentVolumes, or leave the claim ${name} behind: .* ownerReferences`,
      );

    test.for(users)("that may be destroyed stops the move of its claim by %s", async (user) => {
      const { store, claimOf, bind, refusals } = await site(user);
      await restore(store, claimOf("deleted"), claimOf("retained"), claimOf("unbound"));
      await Promise.all([bind("deleted"), bind("retained", "Retain")]);
      expect(await refusals()).toEqual({
        deleted: refusalFor(user, "deleted"),
        ...(user === team && { retained: refusalFor(user, "retained") }),
      });
    });

    test("that is hidden stops a StatefulSet's move only while that owns the claim", async () => {
      const { store, claimOf, setOf, bind, refusals } = await site(team);
      const ownersOf = async (name: string) => (await live(claimOf(name))).metadata.ownerReferences;
      const names = ["data-app-0", "data-app-1"] as const;
      await restore(store, setOf(2));
      await Promise.all(names.map((name) => bind(name)));
      expect(await refusals()).toEqual({});

      await restore(store, setOf(2, "Delete"));
      for (const name of names) await expect.poll(() => ownersOf(name)).toHaveLength(1);
      expect(await refusals()).toEqual({ app: refusalFor(team, names[0]) });

      // The controller frees only the claims of Pods that exist.
      await restore(store, setOf(1, "Delete"));
      await expect.poll(async () => (await live(setOf(1))).status.replicas).toBe(1);
      await restore(store, setOf(1, "Retain"));
      await expect.poll(() => ownersOf(names[0])).toBeUndefined();
      expect(await refusals()).toEqual({ app: refusalFor(team, names[1]) });
      await other.patch(claimOf(names[1]), { metadata: { ownerReferences: null } });
      expect(await refusals()).toEqual({});
    });

    test.for(users)("of an ephemeral volume does not stop a move by %s", async (user) => {
      const { namespace, store, ephemeral, bind, refusals } = await site(user);
      const { template, ...spec } = Object(workload("web"));
      template.spec.volumes = [ephemeral("scratch")];
      await restore(
        store,
        manifest("Deployment", `${namespace}/web`, { spec: { ...spec, template } }),
      );
      const path = `/api/v1/namespaces/${namespace}/persistentvolumeclaims`;
      const firstClaim = async () => Object(await request("GET", path)).items[0]?.metadata.name;
      const name = await vi.waitUntil(firstClaim, 60_000);
      await bind(name);
      expect(await refusals()).toEqual({});

      // Unless the volume is itself a resource of the store, which would go with its disk.
      const stored = { kind: "PersistentVolume", name: `${namespace}-${name}` };
      expect(await refusals([stored])).toEqual({ web: refusalFor(user, name) });
    });

    test.for(users)("of any other claim stops the move of its Pod by %s", async (user) => {
      const { store, podOf, ephemeral, bind, giveClaim, refusals } = await site(user);
      const mounted = { name: "data", persistentVolumeClaim: { claimName: "db-data" } };
      const [db, app] = [podOf("db", [mounted, ephemeral("scratch")]), podOf("app")];
      await restore(store, db, app);
      await Promise.all([
        bind("db-scratch"),
        giveClaim(db, "db-data"),
        giveClaim(app, "app-b-data"),
      ]);
      // This Pod's ephemeral volume would have the name of the other's claim.
      await other.create(podOf("app-b", [ephemeral("data")]));
      expect(await refusals()).toEqual({
        db: refusalFor(user, "db-data"),
        app: refusalFor(user, "app-b-data"),
      });
    });

    test("that is hidden does not keep a restore from deleting its claim or owner", async () => {
      const { store, claimOf, podOf, setOf, bind, giveClaim } = await site(team);
      const objects = [claimOf("alone"), podOf("db"), setOf(1, "Delete")];
      await restore(store, ...objects);
      await Promise.all([bind("alone"), bind("data-app-0"), giveClaim(podOf("db"), "db-data")]);
      expect(await restore(store)).toEqual([]);
      for (const object of objects) expect(await other.get(object)).toBeUndefined();
    });
  });

  test("a restore can be repeated although a webhook's edit cannot be undone", async () => {
    const { store, writes } = await recordedStore();
    const edited = claim("repeated", "asked", editedAt({ "/spec/volumeName": "given" }));
    await restore(store, edited);
    writes();
    expect(await restore(store, edited)).toEqual([expect.stringContaining("keeps the edits")]);
    expect(writes()).toEqual([]);
    expect(await failureOf(store.apply("json", json(edited)))).toMatchObject({
      code: "invalid_manifest",
    });
  });

  test("a later write undoes the edit of a webhook that no longer makes it", async () => {
    const { store } = await recordedStore();
    const owner = service("default/undone");
    const metadata = { ...ownedBy(owner), ...editedAt({ "/data/a": "edited" }) };
    const object = manifest("ConfigMap", "default/undone", { data: { a: "mine" } }, metadata);
    await restore(store, owner, object);
    await store.apply("json", json(object));
    expect((await live(object)).data).toEqual({ a: "mine" });

    await other.delete(object);
    await restore(store, owner, object);
    await other.patch(object, { metadata: { ownerReferences: null } });
    await restore(store, owner, object);
    expect((await live(object)).data).toEqual({ a: "mine" });
  });

  test("without owners or volumes, a restore reads each object twice, and an unchanged one never", async () => {
    const { store, requests } = await recordedStore({ kinds: ["Secret"] });
    const secret = manifest("Secret", "default/plain");
    const sent = () => requests.splice(0).filter((line) => !line.endsWith("v1/secrets"));
    sent();
    await restore(store, secret);
    expect(sent()).toEqual(["read secrets/plain", "read secrets/plain", "PATCH secrets/plain"]);
    await restore(store, secret);
    expect(sent()).toEqual([]);
  });
});
