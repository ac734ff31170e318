/**
 * A plugin for `vol:NAME`: stores in memory, whose clients a test can pause or kill at any write.
 * Names that start with `dir` are locked like directories. The others are shared, and their handles
 * never poll, so that they learn of other writers only through their own calls. Names that start
 * with `cluster` hold no mix record, and their deletes cascade.
 */

import { randomUUID } from "node:crypto";
import {
  BackendError,
  type BackendPlugin,
  createBackend,
  type Expected,
  referenceKey,
  type ResourceRef,
  type StoreChange,
  type StoredEntry,
  withPolling,
  wrapBackend,
} from "@engenho/sdk";
import { dependentsOf, ownersToKeep } from "./cascading.ts";

export interface Volume {
  readonly entries: Map<string, StoredEntry>;
  readonly log: {
    position: bigint;
    commitId: string;
    previousCommitId: string;
    changes: StoreChange[];
  }[];
  isLocked?: boolean;
  /** The name of a resource that its system is about to delete. Set it before the store opens. */
  expiring?: string;
  /** The number of requests that it has received. */
  requests: number;
}

/** Called before and after each write of one client. It may wait, or throw. */
export type OnWrite = (ref: ResourceRef, isDone: boolean) => Promise<void>;

// The command and the test each load this module, so the state cannot be in it.
const globals = globalThis as {
  testVolumes?: { volumes: Map<string, Volume>; clients: Map<string, OnWrite> };
};
export const { volumes, clients } = (globals.testVolumes ??= {
  volumes: new Map<string, Volume>(),
  clients: new Map<string, OnWrite>(),
});

export const environment = { ENGENHO_BACKENDS: `vol=${import.meta.filename}` };

export function copyOf(volume: Volume | undefined): Volume {
  return { entries: new Map(volume?.entries), log: [], requests: 0 };
}

/**
 * Stops the replica of the server that has these stores. Returns a function that promotes it, under
 * the open handles.
 */
export function stopReplica(addresses: readonly string[]): () => void {
  const replicas = addresses.map((address) => ({
    address,
    entries: new Map(volumes.get(address)?.entries),
    commits: volumes.get(address)?.log.length ?? 0,
  }));
  return () => {
    for (const { address, entries, commits } of replicas) {
      const volume = volumes.get(address);
      volume?.log.splice(commits);
      volume?.entries.clear();
      for (const [key, entry] of entries) volume?.entries.set(key, entry);
    }
  };
}

function headOf({ log }: Volume) {
  return { position: BigInt(log.length), commitId: log.at(-1)?.commitId ?? "first" };
}

/** Each host has its own directories, at the same addresses. */
export function onHost(address: string, host: string | undefined): string {
  return host !== undefined && address.startsWith("vol:dir") ? `${address}/${host}` : address;
}

export const plugin: BackendPlugin = {
  version: 1,
  parse: (address, context) => ({
    key: address,
    async open({ create, defaultNamespace }) {
      // What follows `@` is another spelling of the same store.
      const spelling = address.replace(/@.*/, "");
      const name = onHost(spelling, context.environment["HOST"]);
      if (name === context.environment["UNREACHABLE"])
        throw new BackendError("unavailable", "down");
      if (create && !volumes.has(name)) volumes.set(name, copyOf(undefined));
      const volume = volumes.get(name);
      if (volume === undefined) throw new BackendError("not_found", "there is no such store");
      if (volume.isLocked) throw new BackendError("locked", "the store is in use");
      const isShared = !name.startsWith("vol:dir");
      volume.isLocked = !isShared;
      const isCluster = name.startsWith("vol:cluster");
      const driver = driverOf(volume, clients.get(context.environment["CLIENT"] ?? ""), isCluster);
      const log = {
        pollMs: Infinity,
        latest: async () => (volume.requests++, headOf(volume)),
        readAfter: async (after: bigint) => (volume.requests++, volume.log.slice(Number(after))),
      };
      const store = await createBackend(isShared ? withPolling(driver, log) : driver, {
        name: "vol",
        defaultNamespace,
        idleSyncMs: Infinity,
        capabilities: {
          durability: "process",
          sharing: isShared ? "shared" : "exclusive",
          ...(isCluster && { kinds: [{ kind: "*" }] }),
        },
      });
      if (isCluster)
        return wrapBackend(store, {
          wouldKeep: async (plan) => ownersToKeep(plan, volume.entries),
        });
      // With other capabilities, it looks like a backend that is not built on the SDK.
      const capabilities = { ...store.capabilities };
      return name.startsWith("vol:plain") ? wrapBackend(store, { capabilities }) : store;
    },
  }),
  testing: {
    scratch: (address, name) => `${address}-${name}`,
    destroy: async (address) => void volumes.delete(address),
  },
};

function driverOf(volume: Volume, onWrite: OnWrite | undefined, cascades: boolean) {
  const { entries, log } = volume;
  async function write(ref: ResourceRef, entry: StoredEntry | undefined, expected: Expected) {
    await onWrite?.(ref, false);
    volume.requests++;
    const key = referenceKey(ref);
    if (expected !== undefined && expected !== (entries.get(key)?.revision ?? "absent"))
      throw new BackendError("conflict", "revision mismatch");
    const written = commit(ref, entry);
    if (cascades && entry === undefined)
      for (const dependent of dependentsOf(ref, entries)) commit(dependent, undefined);
    await onWrite?.(ref, true);
    return written;
  }
  function commit(ref: ResourceRef, entry: StoredEntry | undefined) {
    const key = referenceKey(ref);
    if (entry === undefined) entries.delete(key);
    else entries.set(key, entry);
    const position = BigInt(log.length + 1);
    const ids = { commitId: randomUUID(), previousCommitId: headOf(volume).commitId };
    log.push({
      position,
      ...ids,
      changes: [entry ? { type: "put", entry } : { type: "remove", ref }],
    });
    return { position, previous: position - 1n, ...ids };
  }
  return {
    load: async () => ({ entries: [...entries.values()], ...headOf(volume) }),
    put: (entry: StoredEntry, expected: Expected) => write(entry.ref, entry, expected),
    remove: (ref: ResourceRef, expected: Expected) => write(ref, undefined, expected),
    ...(volume.expiring !== undefined && {
      isExpiring: ({ name }: ResourceRef) => name === volume.expiring,
    }),
    close: async () => void (volume.isLocked = false),
  };
}
