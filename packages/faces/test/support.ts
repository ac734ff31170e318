/** Test manifests, and stores that tests can inspect while they are parts of a mix. */

import {
  BackendError,
  type Capabilities,
  createBackend,
  createInMemoryBackend,
  type Driver,
  type StoreBackend,
  type Watch,
  type WatchEvent,
} from "@engenho/sdk";

const encoder = new TextEncoder();

/** A manifest in JSON, which is YAML too. */
export function manifest(kind: string, name: string, namespace?: string, value = 0): Uint8Array {
  const metadata = { name, namespace };
  return encoder.encode(JSON.stringify({ apiVersion: "v1", kind, metadata, data: { value } }));
}

/** An in-memory store with these capabilities. */
export function memory(
  name: string,
  capabilities: Partial<Omit<Capabilities, "contract">> = {},
): Promise<StoreBackend> {
  return createInMemoryBackend({ name, capabilities });
}

/** An in-memory store that claims to be durable, with these members in its driver. */
export function durable(name: string, members: Partial<Driver> = {}): Promise<StoreBackend> {
  const driver: Driver = {
    load: async () => ({ entries: [] }),
    put: async () => {},
    remove: async () => {},
    replaceAll: async () => {},
    close: async () => {},
    ...members,
  };
  return createBackend(driver, {
    name,
    capabilities: { durability: "process", sharing: "exclusive" },
  });
}

/** A store that accepts only Jobs, like Nomad. */
export function scheduler(): Promise<StoreBackend> {
  const job = { kind: "Job", scope: "namespaced", defaultNamespace: "default" } as const;
  return memory("scheduler", { kinds: [job], preconditions: ["create", "replace"] });
}

/** Returns the BackendError with which the promise rejects. */
export async function failureOf(promise: Promise<unknown>): Promise<BackendError> {
  const failure = await promise.then(
    () => undefined,
    (error: unknown) => error,
  );
  if (BackendError.is(failure)) return failure;
  throw new Error("expected a BackendError", { cause: failure });
}

/** Reads a watch up to and including its next bookmark. */
export async function upToBookmark(
  events: AsyncIterator<WatchEvent, undefined>,
): Promise<readonly string[]> {
  const seen: string[] = [];
  for (;;) {
    const { value } = await events.next();
    if (value === undefined) return [...seen, "end"];
    seen.push("resource" in value ? `${value.type} ${value.resource.ref.name}` : value.type);
    if (value.type === "bookmark") return seen;
  }
}

export function eventsOf(watch: Watch): AsyncIterator<WatchEvent, undefined> {
  return watch[Symbol.asyncIterator]();
}
