/**
 * If a restore, copy or move succeeds, then once the controllers are done, each resource exists
 * with its content, each claim has its own volume, and no disk is gone. Otherwise the command fails
 * or warns, and names the object.
 */

import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { openStore } from "@engenho/cli";
import { decodeSnapshot } from "@engenho/sdk";
import { kubectl, serverForTests } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import { editedAt } from "../../../packages/backend-kube/test/editing-webhook.ts";
import { groupOfTests } from "../../../packages/backend-kube/test/kinds.ts";
import { type Manifest, manifest, ownedBy } from "../../../packages/backend-kube/test/objects.ts";
import { json, snapshotOf } from "../../../packages/backend-kube/test/support.ts";
import { fileWith, start, temporaryDirectory } from "../../../packages/cli/test/support.ts";
import { mix } from "../../../packages/faces/src/index.ts";
import { type Application, createApplication } from "./application.ts";
import { type Cluster, startCluster } from "./cluster.ts";

const [a, b] = await Promise.all([startCluster(), startCluster()]);
const client = await serverForTests(kubectl);

const movable = [
  "ConfigMap",
  `Database.${groupOfTests}`,
  "Deployment",
  "Job",
  "PersistentVolume",
  "PersistentVolumeClaim",
  "Secret",
  "StatefulSet",
];
const containerKinds = ["Namespace", "CustomResourceDefinition"];

/** The first application in a cluster brings the definition, and the others only use it. */
async function missingContainers(cluster: Cluster, app: Application): Promise<Manifest[]> {
  const missing: Manifest[] = [];
  for (const each of app.containers) if (!(await cluster.other.exists(each))) missing.push(each);
  return missing;
}

describe.skipIf(!(a && b && client))("while the controllers win every race", () => {
  if (!(a && b && client)) return;
  const clusters = { a, b };

  /** An application, and commands whose contexts `a` and `b` lead to the clusters. */
  async function siteOf(name: string, mayWrite?: (path: string) => boolean) {
    const app = await createApplication(name);
    const config = { clusters: [] as object[], users: [] as object[], contexts: [] as object[] };
    for (const [context, cluster] of Object.entries(clusters)) {
      await cluster.other.create(app.spare);
      config.clusters.push({ name: context, cluster: await cluster.slowLink(name, mayWrite) });
      config.users.push({ name: context, user: { token: cluster.token } });
      config.contexts.push({ name: context, context: { cluster: context, user: context } });
    }
    const environment = { KUBECONFIG: await fileWith("kubeconfig", JSON.stringify(config)) };
    const kinds = [...containerKinds, ...movable].join();
    const at = (context: string) => `kube:${context}?store=${name}&kinds=${kinds}&timeout=300s`;
    const attempt = (...args: readonly string[]) => start(args, environment).ended;
    const engenho = async (...args: readonly string[]): Promise<string> => {
      const { status, stderr } = await attempt(...args);
      expect(status, stderr).toBe(0);
      return stderr;
    };
    const objects = [...(await missingContainers(clusters.a, app)), ...app.objects];
    const snapshot = await fileWith("snapshot", await snapshotOf(...objects));
    return { app, environment, at, attempt, engenho, snapshot };
  }

  async function installed(name: string, mayWrite?: (path: string) => boolean) {
    const site = await siteOf(name, mayWrite);
    const output = await site.engenho("restore", site.at("a"), site.snapshot);
    expect(output).not.toContain("warning");
    return site;
  }

  test("a restore into an empty cluster, and one in place", async () => {
    const writes: string[] = [];
    const { app, at, attempt, engenho } = await installed(
      "restored",
      (path) => writes.push(path) > 0,
    );
    await app.expectWhole(a);
    expect(writes.filter((path) => path.includes("/jobs/"))).toHaveLength(1);

    const backup = join(await temporaryDirectory(), "backup");
    await engenho("snapshot", at("a"), backup);
    writes.length = 0;
    await engenho("restore", at("a"), backup, "--replace");
    expect(writes).toEqual([]);

    await a.other.patch(app.set, { spec: { replicas: 1 } });
    await a.other.delete(app.database);
    await engenho("restore", at("a"), backup, "--replace");
    await app.expectWhole(a);

    const claim = app.claims[0] as Manifest;
    await a.other.patch(claim, { metadata: { finalizers: ["example.com/in-use"] } });
    await a.other.delete(claim);
    const { status, stderr } = await attempt("restore", at("a"), backup, "--replace");
    expect([status, stderr]).toEqual([1, expect.stringContaining("restored/data-app-0")]);
  });

  // This test brings the definition to the second cluster, so it comes before the moves.
  test("a copy of an export", async () => {
    const site = await installed("exported");
    const { app, at, engenho } = site;
    await a.settle(app.name);
    const kinds = "statefulsets,deployments,persistentvolumeclaims,secrets,databases";
    const directory = join(await temporaryDirectory(), "export");
    // An exported Job names the uid of the original in its selector, so it comes from its source.
    const items = [...app.containers, ...app.objects.filter(({ kind }) => kind === "Job")];
    const list = JSON.stringify({ apiVersion: "v1", kind: "List", items });
    await engenho("apply", "-f", await fileWith("rest.json", list), "--store", directory);
    const cache = await temporaryDirectory();
    for (const what of [[kinds], app.volumes.map(({ metadata }) => `pv/${metadata.name}`)]) {
      const flags = [
        "--kubeconfig",
        a.kubeconfig,
        "--cache-dir",
        cache,
        "-n",
        app.name,
        "-o",
        "yaml",
      ];
      const { stdout } = await promisify(execFile)(client.path, ["get", ...what, ...flags]);
      await engenho("apply", "-f", await fileWith("export.yaml", stdout), "--store", directory);
    }

    expect(await engenho("copy", directory, at("b"))).not.toContain("warning");
    await app.expectWhole(b);
    await app.expectWhole(a);
  });

  test.for(["the command", "mix()"])("a move by %s", async (caller) => {
    let writesLeft = Infinity;
    const site = await installed(caller === "mix()" ? "program" : "moved", () => writesLeft-- > 0);
    const { app, at, attempt, environment } = site;
    await a.settle(app.name);
    const containers = await missingContainers(b, app);
    for (const container of containers) await b.other.create(container);
    await b.awaitDatabases();
    const store = {
      routes: [{ kinds: containerKinds, store: at("a") }],
      otherwise: at("b"),
      misplaced: "move",
    };
    const file = await fileWith(
      "cluster.yaml",
      JSON.stringify({ faces: [{ name: "m", protocol: "kubernetes", store }] }),
    );
    const namespace = await fileWith("namespace.json", JSON.stringify(app.containers[0]));
    const move = async (): Promise<string | undefined> => {
      if (caller === "the command") {
        const { status, stderr } = await attempt("apply", "-f", namespace, "--store", file);
        return status === 0 && !stderr.includes("warning") ? undefined : stderr;
      }
      await using from = await openStore(at("a"), { environment });
      await using to = await openStore(at("b"), { environment });
      const routes = [{ kinds: containerKinds, backend: from }];
      return await mix({ routes, otherwise: to, misplaced: "move" }).then(
        (opened) => opened.close().then(() => undefined),
        String,
      );
    };

    // The delete of an original claim would destroy the disk that its copy uses.
    expect(await move()).toMatch(
      /data-app-0 cannot be moved .* disk of PersistentVolume .*Retain/s,
    );
    await app.expectWhole(a);
    for (const volume of app.volumes)
      await a.other.patch(volume, { spec: { persistentVolumeReclaimPolicy: "Retain" } });
    // Each run stops after three writes. The next meets copies that are edited or lack owners.
    let stops = 0;
    for (; ; stops++) {
      writesLeft = 3;
      const error = await move();
      if (error === undefined) break;
      expect(writesLeft, error).toBeLessThan(0);
      expect(stops).toBeLessThan(30);
    }
    expect(stops).toBeGreaterThan(3);
    await a.settle(app.name);
    await app.expectWhole(b);
    // The first cluster's operator may have made a Secret of its own while its owner was left.
    await using source = await openStore(at("a"), { environment });
    const left = decodeSnapshot(await source.snapshot()).map(({ ref }) => ref.kind);
    expect(left.filter((kind) => movable.includes(kind))).toEqual([]);
  });

  /** A StatefulSet whose move is refused, because the user has only the role `admin` for it. */
  async function refusedForTeam(name: string) {
    const { app, environment, attempt } = await siteOf(name);
    for (const { other } of Object.values(clusters))
      await other.create(manifest("Namespace", name));
    const config = JSON.parse(await readFile(environment.KUBECONFIG, "utf8"));
    config.users.push({ name: "team", user: { token: await clusters.a.adminOf(name) } });
    const apply = async (user: "team" | "a", store: string, items: readonly unknown[]) => {
      config.contexts[0].context = { cluster: "a", user, namespace: name };
      await writeFile(environment.KUBECONFIG, JSON.stringify(config));
      const list = JSON.stringify({ apiVersion: "v1", kind: "List", items });
      return attempt("apply", "-f", await fileWith("list.json", list), "--store", store);
    };
    const kinds = ["PersistentVolumeClaim", "StatefulSet"];
    const at = (context: string) =>
      `kube:${context}?store=${name}&kinds=${kinds.join()}&timeout=300s`;
    await clusters.a.other.delete(app.spare);
    for (const volume of app.volumes) await clusters.a.other.create(volume);
    // The store has the first claim, and the StatefulSet's controller makes the second.
    const filled = await apply("team", at("a"), [app.claims[0], app.set]);
    expect(filled.status, filled.stderr).toBe(0);
    await clusters.a.settle(name);
    const store = { routes: [{ kinds, store: at("b") }], otherwise: "./rest", retired: [at("a")] };
    const faces = [{ name: "m", protocol: "kubernetes", store }];
    const file = await fileWith("cluster.yaml", JSON.stringify({ faces }));
    const move = (user: "team" | "a") => apply(user, file, app.containers.slice(0, 1));

    const { status, stderr } = await move("team");
    expect([status, stderr]).toEqual([1, expect.stringContaining("leave the claim data-app-0")]);
    expect(await clusters.b.other.exists(app.set)).toBe(false);
    const expectMoved = async (user: "team" | "a"): Promise<void> => {
      const moved = await move(user);
      expect(moved.status, moved.stderr).toBe(0);
      await clusters.a.settle(name);
      expect(await clusters.a.other.exists(app.set)).toBe(false);
      expect(await clusters.b.other.exists(app.set)).toBe(true);
      await app.expectDisks();
    };
    return { app, expectMoved };
  }

  test("a user who may not list volumes can move by leaving the claims behind", async () => {
    const { app, expectMoved } = await refusedForTeam("behind");
    const persistentVolumeClaimRetentionPolicy = { whenDeleted: "Retain" };
    await a.other.patch(app.set, { spec: { persistentVolumeClaimRetentionPolicy } });
    await a.settle(app.name);
    const metadata = { ownerReferences: null, labels: { "engenho.dev/store": null } };
    for (const claim of app.claims) await a.other.patch(claim, { metadata });
    await expectMoved("team");
    for (const claim of app.claims)
      expect(await a.other.get(claim)).toMatchObject({ status: { phase: "Bound" } });
  });

  test("an administrator can move the retained claims of such a user", async () => {
    const { app, expectMoved } = await refusedForTeam("helped");
    for (const volume of app.volumes)
      await a.other.patch(volume, { spec: { persistentVolumeReclaimPolicy: "Retain" } });
    await expectMoved("a");
    expect(await b.other.exists(app.claims[0] as Manifest)).toBe(true);
  });

  /** A mix in directories, whose Secret has been copied into the second cluster. */
  async function interrupted(name: string, writes: number, { fields = {}, owners = [{}] } = {}) {
    let writesLeft = Infinity;
    const { app, at, attempt } = await siteOf(name, () => writesLeft-- > 0);
    for (const container of await missingContainers(clusters.b, app))
      await clusters.b.other.create(container);
    await clusters.b.awaitDatabases();
    const secret = manifest(
      "Secret",
      `${name}/main`,
      { data: { password: btoa("original") }, ...fields },
      {
        ownerReferences: owners.flatMap(
          (owner) => Object(ownedBy({ ...app.database, ...owner })).ownerReferences,
        ),
        ...editedAt({ "/data/password": btoa("edited") }),
      },
    );
    const root = await temporaryDirectory();
    const file = join(root, "cluster.yaml");
    const apply = async (home: string, items: readonly Manifest[]) => {
      const routes = [{ kinds: movable, store: home }];
      const retired = ["./first", at("b")].filter((each) => each !== home);
      const store = { routes, otherwise: "./rest", retired };
      await writeFile(
        file,
        JSON.stringify({ faces: [{ name: "m", protocol: "kubernetes", store }] }),
      );
      const list = await fileWith(
        "list.json",
        JSON.stringify({ apiVersion: "v1", kind: "List", items }),
      );
      return attempt("apply", "-f", list, "--store", file);
    };
    const filled = await apply("./first", [...app.containers, app.database, secret]);
    expect(filled.status, filled.stderr).toBe(0);
    const shown = async () =>
      JSON.parse(
        (await attempt("get", "secret", "main", "-n", name, "-o", "json", "--store", file)).stdout,
      );
    const moveTo = (home: string) => apply(home, app.containers.slice(0, 1));
    const before = await shown();
    writesLeft = writes;
    expect((await moveTo(at("b"))).status).toBe(1);
    writesLeft = Infinity;
    return { secret, before, shown, moveTo, first: join(root, "first") };
  }

  test.for([1, 2])(
    "a move that is taken back after %i writes keeps no edit of the cluster",
    async (writes) => {
      const { secret, before, shown, moveTo } = await interrupted(`returned-${writes}`, writes);
      expect(await b.other.get(secret)).toMatchObject({ data: { password: btoa("edited") } });
      const { status, stderr } = await moveTo("./first");
      expect(status, stderr).toBe(0);
      const { ownerReferences } = before.metadata;
      expect(await shown()).toMatchObject({ data: before.data, metadata: { ownerReferences } });
      expect(Object(await b.other.get(secret)).metadata?.labels).toBeUndefined();
    },
  );

  test("a move that is taken back keeps a newer original of an annotated copy", async () => {
    const { secret, before, shown, moveTo, first } = await interrupted("rotated", 1);
    const data = { password: btoa("rotated") };
    const file = await fileWith("secret.json", JSON.stringify({ ...secret, data }));
    expect((await start(["apply", "-f", file, "--store", first]).ended).status).toBe(0);
    await b.other.patch(secret, { metadata: { annotations: { seen: "yes" } } });
    expect((await moveTo("./first")).stderr).toContain("rotated/main differs");
    await b.other.delete(secret);
    const { status, stderr } = await moveTo("./first");
    expect(status, stderr).toBe(0);
    const { ownerReferences } = before.metadata;
    expect(await shown()).toMatchObject({ data, metadata: { ownerReferences } });
  });

  test("a move is not taken back with an edit that cannot be undone", async () => {
    const { secret, before, shown, moveTo } = await interrupted("lasting", 1, {
      fields: { immutable: true },
    });
    expect((await moveTo("./first")).stderr).toMatch(/lasting\/main.*delete that copy/s);
    await b.other.delete(secret);
    const { status, stderr } = await moveTo("./first");
    expect(status, stderr).toBe(0);
    expect((await shown()).data).toEqual(before.data);
  });

  test.for([
    { name: "outside", is: "outside the store", owners: [{}, { kind: "Other" }] },
    { name: "unlinked", is: "not linked", owners: [{ apiVersion: "unknown.example/v1" }] },
  ])("a move that is taken back keeps an owner that is $is", async ({ name, owners }) => {
    const { before, shown, moveTo } = await interrupted(name, 2, { owners });
    const { status, stderr } = await moveTo("./first");
    expect(status, stderr).toBe(0);
    const { ownerReferences } = before.metadata;
    expect(await shown()).toMatchObject({ data: before.data, metadata: { ownerReferences } });
  });

  test.for(["password", "added"])(
    "a move does not take a client's key %s for a webhook's edit",
    async (key) => {
      const { at, environment } = await siteOf(`twins-${key}`);
      const secret = manifest(
        "Secret",
        `default/${key}`,
        { data: { password: btoa("original") } },
        editedAt({ "/data/password": btoa("edited") }),
      );
      await using from = await openStore(at("a"), { environment });
      await using to = await openStore(at("b"), { environment });
      for (const store of [from, to]) await store.apply("json", json(secret));
      // The second write undoes the first cluster's edit, so that only the second has one.
      await from.apply("json", json(secret));
      await b.other.patch(secret, { data: { [key]: btoa("rotated") } });
      await expect(mix({ routes: [], otherwise: to, retired: [from] })).rejects.toThrow(
        /different content/,
      );
      expect(await a.other.exists(secret)).toBe(true);
    },
  );

  test("a move does not drop a key that a client has added to an orphan", async () => {
    const { at, environment } = await siteOf("orphan");
    const owner = manifest("ConfigMap", "default/orphan");
    const secret = manifest("Secret", "default/orphan", { data: { a: btoa("a") } }, ownedBy(owner));
    await using from = await openStore(at("a"), { environment });
    await using to = await openStore("memory:");
    await to.apply("json", json(owner));
    for (const store of [from, to]) await store.apply("json", json(secret));
    await a.other.patch(secret, { data: { added: btoa("added") } });
    await expect(mix({ routes: [], otherwise: to, retired: [from] })).rejects.toThrow(
      /different content/,
    );
  });

  test("a move is not taken back onto an original that is being deleted", async () => {
    const { at, environment } = await siteOf("terminating");
    const metadata = {
      finalizers: ["example.com/hold"],
      ...editedAt({ "/data/a": btoa("edited") }),
    };
    const secret = manifest(
      "Secret",
      "default/terminating",
      { data: { a: btoa("original") } },
      metadata,
    );
    await using first = await openStore(at("a"), { environment });
    await using second = await openStore(at("b"), { environment });
    for (const store of [first, first, second]) await store.apply("json", json(secret));
    await a.other.delete(secret);
    await expect(mix({ routes: [], otherwise: first, retired: [second] })).rejects.toThrow(
      /cannot be moved/,
    );
    expect(await b.other.get(secret)).toBeDefined();
  });

  test("a move and its preview name a claim that nothing pairs with its volume", async () => {
    const { app, at, attempt, engenho } = await siteOf("unpaired");
    const directory = join(await temporaryDirectory(), "source");
    const { spec } = Object(app.set).spec.volumeClaimTemplates[0];
    const claim = manifest("PersistentVolumeClaim", "default/unpaired", { spec });
    const file = await fileWith(
      "list.json",
      JSON.stringify({ apiVersion: "v1", kind: "List", items: [claim, ...app.volumes] }),
    );
    await engenho("apply", "-f", file, "--store", directory);
    const store = {
      routes: [{ kinds: movable, store: at("b") }],
      otherwise: directory,
      misplaced: "move",
    };
    const faces = [{ name: "m", protocol: "kubernetes", store }];
    const cluster = await fileWith("cluster.yaml", JSON.stringify({ faces }));
    const warning = /warning: PersistentVolumeClaim default\/unpaired: .* may get that of another/;
    expect((await attempt("doctor", cluster)).stdout).toMatch(warning);
    const namespace = await fileWith("namespace.json", JSON.stringify(app.containers[0]));
    expect(await engenho("apply", "-f", namespace, "--store", cluster)).toMatch(warning);
  });

  /** Stops each run after `step` writes that no earlier run has made, until one finishes. */
  async function restoreInSteps(name: string, step: number): Promise<number> {
    const made = new Set<string>();
    let earlier: string[] = [];
    let left = 0;
    const site = await siteOf(name, (path) => {
      // The same object's second write is a step of its own.
      const key = `${path} ${earlier.filter((each) => each === path).length}`;
      if (left === 0) return false;
      earlier.push(path);
      if (!made.has(key)) left--;
      made.add(key);
      return true;
    });
    for (let stops = 0; ; stops++) {
      [earlier, left] = [[], step];
      const { status, stderr } = await site.attempt(
        "restore",
        site.at("a"),
        site.snapshot,
        "--replace",
      );
      await clusters.a.settle(name);
      if (status === 0) {
        await site.app.expectWhole(clusters.a);
        return stops;
      }
      expect(left, stderr).toBe(0);
    }
  }

  test.for(process.env["SOAK"] === "true" ? [1, 2, 3, 4, 5, 6, 7, 8, 9] : [1])(
    "a restore that is stopped after every %i of its writes, and run again",
    async (step) => {
      expect(await restoreInSteps(`stopped-${step}`, step)).toBeGreaterThanOrEqual(
        Math.floor(9 / step),
      );
    },
  );
});
