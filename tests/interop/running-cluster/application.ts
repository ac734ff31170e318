/** A small application whose objects the cluster's controllers and a webhook act on. */

import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { editedAt } from "../../../packages/backend-kube/test/editing-webhook.ts";
import { definitionOf } from "../../../packages/backend-kube/test/kinds.ts";
import {
  jobSpec,
  type Manifest,
  manifest,
  ownedBy,
  workload,
} from "../../../packages/backend-kube/test/objects.ts";
import type { Cluster } from "./cluster.ts";

export type Application = Awaited<ReturnType<typeof createApplication>>;

/** @param name Of its Namespace, its store and its storage class. */
export async function createApplication(name: string) {
  // The controller deletes host paths only below this directory.
  const disks = await mkdtemp("/tmp/engenho-disks-");
  onTestFinished(() => rm(disks, { recursive: true, force: true }));
  const storage = { accessModes: ["ReadWriteOnce"], storageClassName: name };
  const claimSpec = { ...storage, resources: { requests: { storage: "1Gi" } } };

  async function volume(disk: string): Promise<Manifest> {
    const path = join(disks, disk);
    await mkdir(path);
    await writeFile(join(path, "data"), disk);
    const spec = { ...storage, capacity: { storage: "1Gi" }, hostPath: { path } };
    return manifest("PersistentVolume", `${name}-${disk}`, {
      spec: { ...spec, persistentVolumeReclaimPolicy: "Delete" },
    });
  }

  const set = manifest("StatefulSet", `${name}/app`, {
    spec: {
      ...workload("app"),
      replicas: 2,
      podManagementPolicy: "Parallel",
      persistentVolumeClaimRetentionPolicy: { whenDeleted: "Delete" },
      volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claimSpec }],
    },
  });
  const volumes = [await volume("first"), await volume("second")];
  const claims = volumes.map(({ metadata }, index) =>
    manifest(
      "PersistentVolumeClaim",
      `${name}/data-app-${index}`,
      { spec: { ...claimSpec, storageClassName: "any", volumeName: metadata.name } },
      { ...ownedBy(set), ...editedAt({ "/spec/storageClassName": name }) },
    ),
  );
  const image = "/spec/template/spec/containers/0/image";
  const web = manifest(
    "Deployment",
    `${name}/web`,
    { spec: workload("web") },
    editedAt({ [image]: "mirror/web" }),
  );
  const database = manifest("Database", `${name}/main`, { spec: { size: 1 } });
  const password = manifest(
    "Secret",
    `${name}/main`,
    { data: { password: btoa("original") } },
    ownedBy(database),
  );
  const job = manifest("Job", `${name}/migrate`, { spec: jobSpec }, ownedBy(database));
  const containers = [manifest("Namespace", name), definitionOf("Database")];
  const objects = [set, ...volumes, ...claims, web, database, password, job];
  const spare = await volume("spare");

  async function expectDisks(): Promise<void> {
    for (const disk of ["first", "second"])
      expect(await readFile(join(disks, disk, "data"), "utf8")).toBe(disk);
  }

  /** Each resource exists with its content, each claim has its own volume, and no disk is gone. */
  async function expectWhole(cluster: Cluster): Promise<void> {
    await cluster.settle(name);
    const live = async (object: Manifest) => {
      const found = await cluster.other.get(object);
      expect(found, `${object.kind} ${object.metadata.name}`).toBeDefined();
      return Object(found);
    };
    for (const object of [...containers, ...objects]) await live(object);
    expect((await live(password)).data.password).toBe(btoa("original"));
    expect((await live(database)).spec).toEqual({ size: 1 });
    expect((await live(set)).spec.replicas).toBe(2);
    // Writing the manifest again undoes this edit, because the webhook sees only creates.
    expect((await live(web)).spec.template.spec.containers[0].image).toMatch(/^(mirror\/)?web$/);
    for (const [index, claim] of claims.entries()) {
      const { metadata, spec, status } = await live(claim);
      const disk = await live(volumes[index] as Manifest);
      expect([status.phase, spec.volumeName]).toEqual(["Bound", disk.metadata.name]);
      expect(disk.spec.claimRef.uid).toBe(metadata.uid);
    }
    const links = [[password, database], [job, database], ...claims.map((claim) => [claim, set])];
    for (const [dependent, owner] of links as [Manifest, Manifest][])
      expect((await live(dependent)).metadata.ownerReferences).toMatchObject([
        { uid: (await live(owner)).metadata.uid },
      ]);
    await expectDisks();
  }

  return {
    name,
    containers,
    objects,
    /** An empty volume that a claim of the StatefulSet's controller would get. */
    spare,
    set,
    volumes,
    claims,
    database,
    password,
    expectDisks,
    expectWhole,
  };
}
