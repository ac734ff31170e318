/** Shared test helpers. */

import { BackendError, type StoreBackend, type Watch } from "@engenho/sdk";
import {
  type EtcdCluster,
  type EtcdClusterOptions,
  type FoundServer,
  startEtcd,
} from "@engenho/testbed";
import { onTestFinished } from "vitest";
import { createRaftBackend, type RaftBackendOptions } from "../src/index.ts";

/** A timeout longer than any test, for calls that must succeed however busy the machine is. */
export const patientMs = 600_000;

/** A cluster, stopped when the test ends. Without a server, the test must be skipped. */
export async function startCluster(
  server: FoundServer | undefined,
  options: Omit<EtcdClusterOptions, "server"> = {},
): Promise<EtcdCluster> {
  if (server === undefined) throw new Error("there is no etcd: give this test a skipIf");
  const cluster = await startEtcd({ ...options, server });
  onTestFinished(() => cluster.close());
  return cluster;
}

/** A store on the cluster, closed when the test ends. */
export async function open(
  cluster: EtcdCluster,
  options: Partial<RaftBackendOptions> = {},
): Promise<StoreBackend> {
  const backend = await createRaftBackend({
    endpoints: cluster.endpoints,
    prefix: "test",
    timeoutMs: patientMs,
    ...options,
  });
  onTestFinished(() => backend.close());
  return backend;
}

/** A manifest with this value in it. */
export function configMap(name: string, value = ""): Uint8Array {
  const data = { value };
  return new TextEncoder().encode(
    JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name }, data }),
  );
}

/** The value stored under a name. */
export async function valueOf(backend: StoreBackend, name: string): Promise<string> {
  const { body } = await backend.get({ kind: "ConfigMap", name }, "json");
  return JSON.parse(new TextDecoder().decode(body)).data.value;
}

/** The names and values that the store lists. */
export async function contentOf(backend: StoreBackend): Promise<Readonly<Record<string, string>>> {
  const { items } = await backend.list("ConfigMap", undefined, "json");
  const values = items.map(({ ref, body }) => [
    ref.name,
    JSON.parse(new TextDecoder().decode(body)).data.value,
  ]);
  return Object.fromEntries(values);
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

/** The state that a client would build from a watch's events. */
export interface WatchState {
  /** Names and values, as they follow from the events. */
  readonly content: Map<string, string>;
  /** Every change of one name, in order, since the last reset. */
  readonly values: string[];
  resets: number;
}

/**
 * Follows a watch until it ends. An event that contradicts the earlier ones is reported as an
 * error.
 */
export function follow(watch: Watch): { readonly state: WatchState; readonly end: Promise<void> } {
  const state: WatchState = { content: new Map(), values: [], resets: 0 };
  const read = async (): Promise<void> => {
    for await (const event of watch) {
      if (event.type === "bookmark") continue;
      if (event.type === "reset") {
        state.resets++;
        state.content.clear();
        state.values.length = 0;
        continue;
      }
      const { ref, body } = event.resource;
      const isKnown = state.content.has(ref.name);
      if (isKnown !== (event.type !== "added"))
        throw new Error(`${event.type} of ${ref.name}, which is ${isKnown ? "" : "not "}there`);
      if (event.type === "deleted") state.content.delete(ref.name);
      else {
        const { value } = JSON.parse(new TextDecoder().decode(body)).data;
        state.content.set(ref.name, value);
        state.values.push(value);
      }
    }
  };
  return { state, end: read() };
}

/** Calls etcd's JSON gateway, for operations that only tests need. */
export async function gateway(endpoint: string, path: string, body: object): Promise<unknown> {
  const response = await fetch(`${endpoint}/v3/${path}`, {
    method: "POST",
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
  return response.json();
}
