/** What a backup records of a real cluster, and what the controllers do after its restore. */

import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { fileWith, temporaryDirectory } from "../support.ts";
import { eventually, startCluster } from "./cluster.ts";
import { configMap, definition, manifest, namespace } from "./manifests.ts";

const started = await startCluster();
const newPath = async () => join(await temporaryDirectory(), "new");

const podSpec = "restartPolicy: Never, containers: [{ name: a, image: a }]";
const job = (name: string) =>
  manifest("batch/v1", "Job", `name: ${name}`, `spec: { template: { spec: { ${podSpec} } } }`);
const pod = (name: string) => manifest("v1", "Pod", `name: ${name}`, `spec: { ${podSpec} }`);

const storage = (name: string) => `accessModes: [ReadWriteOnce], storageClassName: ${name}`;
const volume = (name: string, className: string, size: string) =>
  manifest(
    "v1",
    "PersistentVolume",
    `name: ${name}`,
    `spec: { ${storage(className)}, capacity: { storage: ${size} }, hostPath: { path: /${name} } }`,
  );
const claim = (metadata: string, className: string) =>
  manifest(
    "v1",
    "PersistentVolumeClaim",
    metadata,
    `spec: { ${storage(className)}, resources: { requests: { storage: 1Gi } } }`,
  );

describe.skipIf(started === undefined)("on a real cluster", { timeout: 600_000 }, () => {
  if (started === undefined) return;
  const { others, objectOf, isAlive, address, attempt, engenho, apply, collectGarbage } = started;

  const podsOf = (name: string) => others(`get pods -l job-name=${name} -o name`);
  const succeed = (what: string) =>
    others(`patch ${what} --subresource=status --type=merge -p {"status":{"phase":"Succeeded"}}`);

  /** The cluster has no nodes, so this plays the kubelet. */
  async function finishJob(name: string): Promise<void> {
    await expect.poll(() => podsOf(name), eventually).not.toBe("");
    await succeed((await podsOf(name)).trim());
    await others(`wait --for condition=Complete job ${name} --timeout 2m`);
  }

  async function makeGuestAdmin(): Promise<void> {
    if (await isAlive("rolebinding guest -n team")) return;
    if (!(await isAlive("namespace team"))) await others("create namespace team");
    await others("create rolebinding guest --clusterrole=admin --user=guest -n team");
    await expect
      .poll(() => others("auth can-i list secrets --as guest -n team"), eventually)
      .toBe("yes\n");
  }

  async function volumeOf(what: string): Promise<string> {
    await others(`wait --for jsonpath={.status.phase}=Bound pvc ${what} --timeout 2m`);
    return (await objectOf(`pvc ${what}`)).spec.volumeName;
  }

  test("a confined user's backup replaces only that namespace, also through a directory", async () => {
    const [store, confined] = [address("teams"), address("teams", "dev")];
    const inTeam = (name: string) => configMap(`name: ${name}, namespace: team`);
    const widget = manifest("example.com/v1", "Widget", "name: one, namespace: team");
    await apply(
      store,
      namespace("team") + namespace("other") + definition("Widget", "example.com"),
    );
    await apply(store, inTeam("mine") + configMap("name: theirs, namespace: other") + widget);
    await makeGuestAdmin();
    const [file, directory, whole] = [await newPath(), await newPath(), await newPath()];
    await engenho("snapshot", store, whole);
    await engenho("snapshot", confined, file);
    await engenho("copy", confined, directory);

    for (const args of [
      ["restore", store, file],
      ["copy", directory, store],
    ]) {
      await apply(store, inTeam("later"));
      const output = await engenho(...args, "--replace");
      expect(output.match(/^deleted .*/gm)).toEqual(["deleted ConfigMap team/later"]);
      expect(await attempt("diff", store, whole)).toMatchObject({ status: 0 });
    }
    await engenho("restore", confined, file, "--replace");
    expect((await attempt("diff", confined, store)).stderr).toContain("5 resources not compared");

    await apply(store, configMap("name: later, namespace: other"));
    await engenho("restore", store, whole, "--replace");
    expect(await isAlive("configmap later -n other")).toBe(false);
  });

  test.for(["chosen", "named"])(
    "an administrator's restore frees a %s volume that a confined user's could not",
    async (name) => {
      const [store, confined] = [address(name), address(name, "dev")];
      await makeGuestAdmin();
      await others("create -f -", volume(name, name, "1Gi"));
      const className = name === "named" ? `${name}, volumeName: ${name}` : name;
      await apply(confined, claim(`name: ${name}`, className));
      expect(await volumeOf(`${name} -n team`)).toBe(name);
      const file = await newPath();
      await engenho("snapshot", confined, file);
      await others(`delete pvc ${name} -n team`);
      await others("create -f -", volume(`spare-${name}`, name, "1Gi"));
      for (const flags of [[], ["--replace"]])
        expect(await engenho("restore", confined, file, ...flags)).toContain(
          "have an administrator",
        );
      expect(await engenho("restore", store, file, "--replace")).not.toContain("warning");
      expect(await volumeOf(`${name} -n team`)).toBe(name);
    },
  );

  test("an apply refuses the export of a finished Pod, and runs it without its status", async () => {
    const store = address("exported");
    await apply(store, pod("exported"));
    await succeed("pod exported");
    const exported = await objectOf("pod exported");
    await others("delete pod exported");
    const file = await fileWith("pod.json", JSON.stringify(exported));
    expect(await attempt("apply", "-f", file, "-s", store)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("the cluster would run it again"),
    });
    expect(await isAlive("pod exported")).toBe(false);
    await apply(store, JSON.stringify({ ...exported, status: undefined }));
    expect(await isAlive("pod exported")).toBe(true);
  });

  test("finished Jobs and Pods do not run again, unless the user asks for it", async () => {
    const store = address("work");
    await apply(store, job("done") + job("stays") + job("waits") + pod("once"));
    await Promise.all([finishJob("done"), finishJob("stays"), succeed("pod once")]);
    const { uid } = (await objectOf("job done")).metadata;
    const owner = `{ apiVersion: batch/v1, kind: Job, name: done, uid: ${uid} }`;
    await apply(store, configMap(`name: result, ownerReferences: [${owner}]`));
    const [file, directory] = [await newPath(), await newPath()];
    await engenho("snapshot", store, file);
    await engenho("restore", directory, file);
    const stays = (await objectOf("job stays")).metadata.uid;
    await others("delete job/done job/waits pod/once --cascade=foreground");

    const preview = await engenho("restore", store, file, "--dry-run");
    expect(preview).toContain("skip   Job default/done");
    expect(preview).not.toContain("create Job default/done");
    for (const args of [
      ["restore", store, file],
      ["copy", directory, store],
    ]) {
      const output = await engenho(...args, "--replace");
      expect(output.match(/^(skipped|warning:) \S+ [^:]+/gm)).toEqual([
        "skipped Job default/done",
        "skipped Pod default/once",
      ]);
      expect(output).toContain("--run-finished");
    }
    await collectGarbage();
    expect([await isAlive("job done"), await isAlive("pod once")]).toEqual([false, false]);
    expect(await isAlive("configmap result")).toBe(true);
    expect((await objectOf("job stays")).metadata.uid).toBe(stays);
    await expect.poll(() => podsOf("waits"), eventually).not.toBe("");

    await engenho("restore", store, file, "--replace", "--run-finished");
    await expect.poll(() => podsOf("done"), eventually).not.toBe("");
    expect(await isAlive("pod once")).toBe(true);
  });

  test("an exported Job that shows its end is skipped, and no move takes a finished one", async () => {
    const store = address("moves");
    await apply(store, job("moved"));
    await finishJob("moved");
    const otherwise = await started.directoryWith(configMap("name: local"));
    const mix = { routes: [{ kinds: ["Lease"], store }], otherwise, misplaced: "move" };
    const faces = [{ name: "shop", protocol: "kubernetes", store: mix }];
    const file = await fileWith("cluster.yaml", JSON.stringify({ faces }));
    const move = await attempt(
      "apply",
      "-f",
      await fileWith("a.yaml", configMap("name: a")),
      "-s",
      file,
    );
    expect(move).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("moved has finished"),
    });

    const exported = await started.directoryWith(await others("get job moved -o yaml"));
    await others("delete job moved");
    expect(await engenho("copy", exported, store)).toContain("skipped Job default/moved");
    expect(await isAlive("job moved")).toBe(false);
  });

  test("each claim gets its own volume, and the original manifests still apply", async () => {
    const store = address("disks");
    const manifests = volume("large", "a", "2Gi") + claim("name: data", "a");
    await apply(store, manifests + volume("replica", "b", "2Gi"));
    // A StatefulSet's claim is not in the store.
    await others("create -f -", claim("name: data-0", "b"));
    expect([await volumeOf("data"), await volumeOf("data-0")]).toEqual(["large", "replica"]);
    const [file, directory] = [await newPath(), await newPath()];
    await engenho("snapshot", store, file);
    await engenho("restore", directory, file);
    await others("delete pvc/data pvc/data-0 pv/large pv/replica");
    await others("create -f -", volume("small-a", "a", "1Gi") + claim("name: rival", "b"));

    expect(await engenho("copy", directory, store)).not.toContain("warning");
    await others("create -f -", claim("name: data-0", "b"));
    expect([await volumeOf("data"), await volumeOf("data-0")]).toEqual(["large", "replica"]);
    expect(await attempt("diff", store, file, "--exact")).toMatchObject({ status: 0 });

    const labelled = manifests.replaceAll("metadata: { ", "metadata: { labels: { a: b }, ");
    await apply(store, labelled);
    await engenho("restore", store, file, "--replace");
    expect(await volumeOf("data")).toBe("large");
    expect((await objectOf("pv large")).spec.claimRef).toMatchObject({ name: "data" });
  });

  test("a claim whose volume is gone can be provisioned again", async () => {
    const store = address("provisioned");
    await others("create -f -", volume("first", "c", "1Gi"));
    await apply(store, claim("name: cache", "c"));
    expect(await volumeOf("cache")).toBe("first");
    const file = await newPath();
    await engenho("snapshot", store, file);
    await others("delete pvc/cache pv/first");
    expect(await engenho("restore", store, file)).toContain(
      "its volume first is not in this cluster",
    );
    await others("create -f -", volume("second", "c", "1Gi"));
    expect(await volumeOf("cache")).toBe("second");
  });

  test("a backup that its own cluster would refuse is written, and ends with 3", async () => {
    const store = address("versions");
    const version = (name: string, isServed: boolean) =>
      `{ name: ${name}, served: ${isServed}, storage: ${name === "v2"}, schema: { openAPIV3Schema: { type: object } } }`;
    const gears = (hasV1: boolean) =>
      definition("Gear", "example.com").replace(
        /versions: .*/,
        `versions: [${version("v1", hasV1)}, ${version("v2", true)}]`,
      );
    await others("apply -f -", gears(true));
    await others("wait --for condition=Established crd gears.example.com");
    await apply(store, manifest("example.com/v1", "Gear", "name: one"));
    await others("apply -f -", gears(false));
    const versions = () => others("get --raw /apis/example.com/v1");
    await expect.poll(() => versions().catch(() => ""), eventually).not.toContain("gears");
    const file = await newPath();
    const { status, stderr } = await attempt("snapshot", store, file);
    expect([status, stderr]).toEqual([3, expect.stringContaining("no longer serves")]);
    await engenho("restore", "memory:", file);
  });
});
