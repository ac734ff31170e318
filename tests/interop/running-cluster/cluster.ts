/** A real cluster, in which each of our writes waits until the controllers have nothing to do. */

import { randomUUID } from "node:crypto";
import { expect, vi } from "vitest";
import { startEditingWebhook } from "../../../packages/backend-kube/test/editing-webhook.ts";
import { groupOfTests } from "../../../packages/backend-kube/test/kinds.ts";
import { manifest, otherUser, ownedBy } from "../../../packages/backend-kube/test/objects.ts";
import { isWrite, startProxy } from "../../../packages/backend-kube/test/proxy.ts";
import {
  controlPlane,
  makeGuestAdmin,
  requesterOf,
} from "../../../packages/backend-kube/test/support.ts";

export type Cluster = NonNullable<Awaited<ReturnType<typeof startCluster>>>;

/** Controllers act within moments on an idle machine. */
const eventually = { timeout: 120_000, interval: 25 };

export async function startCluster() {
  const plane = await controlPlane({ withControllers: true });
  if (plane === undefined) return undefined;
  const cluster = plane;
  await startEditingWebhook(plane);
  const other = otherUser(plane);
  const request = requesterOf(plane);

  async function list(root: string, plural: string, namespace?: string) {
    const path = `${root}${namespace ? `/namespaces/${namespace}` : ""}/${plural}`;
    const response = await request("GET", path, undefined, [404]);
    return Array.from(Object(response).items ?? [], Object);
  }

  /** The operator of `Database` generates a password if the Secret is missing. */
  async function operate(namespace: string): Promise<void> {
    for (const database of await list(`/apis/${groupOfTests}/v1`, "databases", namespace)) {
      const { apiVersion, kind, metadata } = database;
      const ownerReferences = [{ apiVersion, kind, name: metadata.name, uid: metadata.uid }];
      const data = { password: btoa(randomUUID()) };
      const secret = manifest(
        "Secret",
        `${namespace}/${metadata.name}`,
        { data },
        { ownerReferences },
      );
      if (!(await other.exists(secret))) await other.create(secret);
    }
  }

  /** What the controllers of workloads and volumes have yet to do. */
  async function backlog(namespace: string): Promise<string[]> {
    const sets = await list("/apis/apps/v1", "statefulsets", namespace);
    const claims = await list("/api/v1", "persistentvolumeclaims", namespace);
    const volumes = (await list("/api/v1", "persistentvolumes")).filter(
      ({ spec }) => spec.storageClassName === namespace,
    );
    const isBusy = ({ metadata, spec, status }: (typeof sets)[number]) =>
      status.observedGeneration !== metadata.generation || status.replicas !== spec.replicas;
    const mayBind = ({ metadata, spec, status }: (typeof claims)[number]) =>
      status.phase === "Pending" &&
      volumes.some(
        (volume) =>
          volume.metadata.name === (spec.volumeName ?? volume.metadata.name) &&
          (volume.spec.claimRef === undefined ||
            (volume.spec.claimRef.name === metadata.name &&
              (volume.spec.claimRef.uid ?? metadata.uid) === metadata.uid)),
      );
    const mayBeReclaimed = ({ spec, status }: (typeof volumes)[number]) =>
      spec.claimRef?.uid !== undefined &&
      !claims.some(({ metadata }) => metadata.uid === spec.claimRef.uid) &&
      (status.phase !== "Released" || spec.persistentVolumeReclaimPolicy === "Delete");
    return [
      ...sets.filter(isBusy),
      ...claims.filter(mayBind),
      ...volumes.filter(mayBeReclaimed),
    ].map(({ metadata }) => metadata.name);
  }

  /** Resolves when the controllers have acted on everything in the namespace. */
  async function settle(namespace: string): Promise<void> {
    // The garbage collector reaches this object after those that were orphaned before it.
    const orphan = manifest(
      "Secret",
      `default/${randomUUID()}`,
      {},
      ownedBy(manifest("Secret", "default/none")),
    );
    await other.create(orphan);
    await vi.waitUntil(async () => !(await other.exists(orphan)), eventually);
    // The server refuses lists of a new kind for a moment.
    await vi.waitFor(() => operate(namespace), eventually);
    await expect.poll(() => backlog(namespace), eventually).toEqual([]);
  }

  /**
   * Returns a kubeconfig's entry for a link to this cluster that passes one write at a time.
   *
   * @param mayWrite Is asked before each write. If it returns false, the write fails.
   */
  async function slowLink(namespace: string, mayWrite: (path: string) => boolean = () => true) {
    let queue: Promise<unknown> = Promise.resolve();
    const { access } = await startProxy(cluster, (path, method) => {
      if (!isWrite(path, method)) return undefined;
      const turn = queue.then(async () => {
        if (!mayWrite(path.replace(/\?.*/, ""))) return { status: 500, text: "stopped" };
        return settle(namespace).then(
          () => undefined,
          (error: unknown) => ({ status: 500, text: JSON.stringify({ message: String(error) }) }),
        );
      });
      queue = turn;
      return turn;
    });
    return { server: access.endpoint, "certificate-authority-data": btoa(access.tls.ca) };
  }

  async function awaitDatabases(): Promise<void> {
    const discovery = () => request("GET", `/apis/${groupOfTests}/v1/databases`);
    await vi.waitFor(discovery, eventually);
  }

  /** Returns the token of a user who has only the role `admin` in this namespace. */
  async function adminOf(namespace: string): Promise<string> {
    await makeGuestAdmin(cluster, namespace);
    return cluster.guestToken;
  }

  return {
    token: plane.token,
    adminOf,
    kubeconfig: plane.kubeconfig,
    other,
    settle,
    slowLink,
    awaitDatabases,
  };
}
