/** Starts faces and stores that are closed when the test ends. */

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  BackendError,
  createBackend,
  createInMemoryBackend,
  referenceKey,
  type ResourceRef,
  type StoreBackend,
  type StoredEntry,
} from "@engenho/sdk";
import type { ManualClock } from "@engenho/testbed";
import { expect, onTestFinished } from "vitest";
import { startFace } from "../src/create-etcd-face.ts";
import type { EtcdFace, EtcdFaceOptions } from "../src/index.ts";
import { defaultTuning, type Tuning } from "../src/storage/engine-options.ts";
import { Client } from "./client.ts";

export interface Served {
  readonly face: EtcdFace;
  readonly client: Client;
  readonly lines: readonly string[];
  /** Resolves if the face closes itself. */
  readonly failure: Promise<BackendError>;
}

/** By default it waits for no heartbeat, so it replaces a running face as if that were paused. */
export async function serve(
  store: StoreBackend,
  options: EtcdFaceOptions = {},
  tuning: Partial<Tuning> = {},
): Promise<Served> {
  const lines: string[] = [];
  const { promise: failure, resolve: onStoreFailure } = Promise.withResolvers<BackendError>();
  const log = (line: string): void => void lines.push(line);
  const allOptions = { log, onStoreFailure, ...options };
  const face = await startFace(store, allOptions, {
    ...defaultTuning,
    abandonedAfterMs: 0,
    ...tuning,
  });
  onTestFinished(() => face.close());
  return { face, client: connectTo(face.url), lines, failure };
}

export function connectTo(...parameters: ConstructorParameters<typeof Client>): Client {
  const client = new Client(...parameters);
  onTestFinished(() => client[Symbol.dispose]());
  return client;
}

export function closedAfterTest(store: StoreBackend): StoreBackend {
  onTestFinished(() => store.close());
  return store;
}

export async function memory(): Promise<StoreBackend> {
  return closedAfterTest(await createInMemoryBackend());
}

export async function temporaryDirectory(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), "engenho-etcd-face-"));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  return directory;
}

/** The store, with some members replaced. */
export function overriding(store: StoreBackend, members: Partial<StoreBackend>): StoreBackend {
  return new Proxy(store, {
    get(target, name) {
      const member: unknown = Reflect.get(name in members ? members : target, name);
      return typeof member === "function" ? member.bind(target) : member;
    },
  });
}

/** Like {@link serve}. After `kill`, neither the store nor `client` hears from the face again. */
export async function serveUntilKilled(
  store: StoreBackend,
  tuning: Partial<Tuning> = {},
): Promise<Served & { kill(): Promise<void> }> {
  let isKilled = false;
  const mortal = overriding(store, {
    async apply(format, body, options) {
      if (isKilled) throw new BackendError("closed", "the process was killed");
      return store.apply(format, body, options);
    },
  });
  const served = await serve(mortal, {}, tuning);
  return {
    ...served,
    kill() {
      isKilled = true;
      served.client[Symbol.dispose]();
      return served.face.close();
    },
  };
}

/** Moves the clock in small steps, with time for real I/O in between. */
export async function advanceUntil(clock: ManualClock, isDone: () => boolean): Promise<void> {
  const step = async (): Promise<boolean> => {
    if (!isDone()) await clock.move(250);
    return isDone();
  };
  await expect.poll(step, { interval: 5 }).toBe(true);
}

/** Decides what happens to a driver's write. `store` carries it out. */
export type Interceptor = (ref: ResourceRef, store: () => void) => Promise<void> | void;

/** A store whose writes a test can delay and fail. */
export async function interceptedStore(): Promise<{
  readonly store: StoreBackend;
  /** What the system holds, by reference key. */
  readonly entries: ReadonlyMap<string, StoredEntry>;
  readonly intercept: (interceptor: Interceptor | undefined) => void;
}> {
  const entries = new Map<string, StoredEntry>();
  let current: Interceptor | undefined;
  const write = async (ref: ResourceRef, act: () => void): Promise<void> =>
    current === undefined ? act() : current(ref, act);
  const store = await createBackend(
    {
      maxConcurrentWrites: 1_024,
      load: async () => ({ entries: [...entries.values()] }),
      put: (entry) => write(entry.ref, () => entries.set(referenceKey(entry.ref), entry)),
      remove: (ref) => write(ref, () => entries.delete(referenceKey(ref))),
      close: async () => {},
    },
    { name: "intercepted" },
  );
  const intercept = (interceptor: Interceptor | undefined): void => void (current = interceptor);
  return { store: closedAfterTest(store), entries, intercept };
}

export function configMap(name: string, data: string, namespace = "shop"): string {
  const metadata = { name, namespace };
  return JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata, data: { a: data } });
}

export function configMapKey(name: string): string {
  return `/registry/configmaps/shop/${name}`;
}

export const widgetDefinition = {
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: "widgets.example.com" },
  spec: {
    group: "example.com",
    scope: "Namespaced",
    names: { kind: "Widget", plural: "widgets" },
    versions: [
      {
        name: "v1",
        served: true,
        storage: true,
        schema: {
          openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true },
        },
      },
    ],
  },
};

export const definitionsKey = "/registry/apiextensions.k8s.io/customresourcedefinitions";

export function json(value: unknown): Buffer {
  return Buffer.from(JSON.stringify(value));
}

/** The value of a metric's first sample. */
export async function metricAt(url: string, name: string): Promise<number | undefined> {
  const lines = (await (await fetch(`${url}/metrics`)).text()).split("\n");
  const sample = lines.find((line) => line.startsWith(`${name} `) || line.startsWith(`${name}{`));
  return sample === undefined ? undefined : Number(sample.split(" ").at(-1));
}
