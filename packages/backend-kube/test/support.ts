/** What the tests here share. */

import { BackendError, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import {
  type ControlPlane,
  etcd,
  kubeApiserver,
  serverForTests,
  startControlPlane,
} from "@engenho/testbed";
import { afterAll, onTestFinished } from "vitest";
import { createKubeBackend, type KubeBackendOptions } from "../src/index.ts";
import { type Ask, asker } from "./ask.ts";

/** A server for the tests of one file; undefined where there is none. */
export async function controlPlane(): Promise<ControlPlane | undefined> {
  const [store, server] = [await serverForTests(etcd), await serverForTests(kubeApiserver)];
  if (store === undefined || server === undefined) return undefined;
  const plane = await startControlPlane({ server, etcd: store });
  afterAll(() => plane.close());
  return plane;
}

type TestOptions = Omit<KubeBackendOptions, "kinds"> & {
  readonly kinds?: readonly string[] | "all";
};

/** A store in it, closed when the test ends. */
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

export function askOf(plane: ControlPlane): Ask {
  return asker(plane);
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

/** The types of a watch's events, without bookmarks, as they come. */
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
