/** Helpers for this package's tests. */

import { readFile, writeFile } from "node:fs/promises";
import {
  BackendError,
  createInMemoryBackend,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import {
  type ControlPlane,
  etcd,
  kubeApiserver,
  kubeControllerManager,
  serverForTests,
  startControlPlane,
} from "@engenho/testbed";
import { afterAll, onTestFinished, vi } from "vitest";
import { createKubeBackend, type KubeBackendOptions } from "../src/index.ts";
import type { KubeObject } from "../src/objects/kube-object.ts";
import { type SendRequest, requester } from "./request.ts";

/** Starts a cluster for the tests of one file. Undefined if the machine lacks the servers. */
export async function controlPlane({
  withControllers = false,
  flags = [] as readonly string[],
} = {}): Promise<ControlPlane | undefined> {
  const store = await serverForTests(etcd);
  const server = await serverForTests(kubeApiserver);
  const controllers = withControllers ? await serverForTests(kubeControllerManager) : undefined;
  if (store === undefined || server === undefined) return undefined;
  if (withControllers && controllers === undefined) return undefined;
  const plane = await startControlPlane({
    server,
    etcd: store,
    flags,
    ...(controllers && { controllers }),
    // By default, controllers are throttled, and look at a waiting claim every 15 seconds.
    controllerFlags: [
      "--kube-api-qps=1000",
      "--kube-api-burst=1000",
      "--pvclaimbinder-sync-period=500ms",
    ],
  });
  afterAll(() => plane.close());
  return plane;
}

type TestOptions = Omit<KubeBackendOptions, "kinds"> & {
  readonly kinds?: readonly string[] | "all";
};

/** Opens a store that is closed when the test ends. */
export async function open(
  plane: ControlPlane,
  { kinds = ["ConfigMap", "Secret"], ...options }: TestOptions = {},
): Promise<StoreBackend> {
  const backend = await createKubeBackend({
    endpoint: plane.endpoint,
    bearerToken: plane.token,
    tls: { ca: plane.ca },
    ...(kinds !== "all" && { kinds }),
    timeoutMs: 60_000,
    ...options,
  });
  onTestFinished(() => backend.close());
  return backend;
}

export function requesterOf(plane: ControlPlane): SendRequest {
  return requester(plane);
}

export function configMap(name: string, value = "", more = ""): Uint8Array {
  const text = `apiVersion: v1
kind: ConfigMap
metadata: {name: ${name}} # in the default namespace
data: {value: "${value}"${more}}
`;
  return new TextEncoder().encode(text);
}

export function json(manifest: object): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(manifest));
}

export async function snapshotOf(...manifests: readonly object[]): Promise<Uint8Array> {
  await using memory = await createInMemoryBackend();
  for (const manifest of manifests) await memory.apply("json", json(manifest));
  return await memory.snapshot();
}

/** Watches a kind. The returned array receives the type of each event, except bookmarks. */
export async function eventsOf(store: StoreBackend, kind: string): Promise<readonly string[]> {
  const types: string[] = [];
  const watch = await store.watch(kind, undefined, "json");
  void (async () => {
    for await (const { type } of watch) if (type !== "bookmark") types.push(type);
  })();
  return types;
}

export function refOf(name: string): ResourceRef {
  return { kind: "ConfigMap", name, namespace: "default" };
}

export async function textOf(
  backend: StoreBackend,
  ref: ResourceRef,
  format = "yaml",
): Promise<string> {
  return new TextDecoder().decode((await backend.get(ref, format)).body);
}

/** The error that a promise rejects with. */
export async function failureOf(promise: Promise<unknown>): Promise<BackendError> {
  const error = await promise.then(
    () => new Error("it did not fail"),
    (reason: unknown) => reason,
  );
  if (BackendError.is(error)) return error;
  throw error;
}

/**
 * Writes a kubeconfig for the user `guest` whose context has this namespace. It is removed with the
 * cluster.
 */
export async function guestKubeconfig(plane: ControlPlane, namespace: string): Promise<string> {
  const config = JSON.parse(await readFile(plane.kubeconfig, "utf8"));
  config.users[0].user.token = plane.guestToken;
  config.contexts[0].context.namespace = namespace;
  const path = `${plane.kubeconfig}-${namespace}`;
  await writeFile(path, JSON.stringify(config));
  return path;
}

/** Gives the user `guest` the role `admin` in a namespace. The cluster must have controllers. */
export async function makeGuestAdmin(plane: ControlPlane, namespace: string): Promise<void> {
  const path = `/apis/rbac.authorization.k8s.io/v1/namespaces/${namespace}/rolebindings`;
  await requester(plane)("POST", path, {
    metadata: { name: "guest" },
    roleRef: { kind: "ClusterRole", name: "admin" },
    subjects: [{ kind: "User", name: "guest" }],
  });
  // A controller fills in that role in steps, and the authorizer sees each after a delay.
  const asGuest = requester({ ...plane, token: plane.guestToken });
  for (const plural of ["secrets", "persistentvolumeclaims"])
    await vi.waitFor(() => asGuest("GET", `/api/v1/namespaces/${namespace}/${plural}`), 60_000);
}

/** One line for each namespace and each ConfigMap outside kube-system, with its version. */
export async function clusterContents(plane: ControlPlane): Promise<string[]> {
  const lines: string[] = [];
  for (const kind of ["Namespace", "ConfigMap"]) {
    const path = `/api/v1/${kind.toLowerCase()}s`;
    const { items } = await requester(plane)<{ items: KubeObject[] }>("GET", path);
    for (const { namespace = "", name, resourceVersion } of items.map((each) => each.metadata)) {
      // The server creates its own namespaces and ConfigMaps at some time after it is ready.
      if (!(namespace || name).startsWith("kube-"))
        lines.push(`${kind} ${namespace}/${name} ${resourceVersion}`);
    }
  }
  return lines;
}
