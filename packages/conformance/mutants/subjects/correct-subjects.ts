/** The correct subjects that mutants are built from. They must pass every requirement. */

import { setImmediate as nextTurn } from "node:timers/promises";
import type { Subject } from "@engenho/conformance";
import { createInMemoryBackend, type Resource, type StoreBackend } from "@engenho/sdk";
import { inMemory } from "./bug.ts";
import { diskStore } from "./disk-store.ts";
import { durable, durableMemory } from "./durable-memory.ts";
import { followedMemory } from "./followed-memory.ts";
import { remoteSubject } from "./remote/subject.ts";
import { sharedMemory } from "./shared-memory.ts";
import { distorting } from "./watch-bug.ts";

/**
 * Correct subjects with different capabilities and hooks. Together they cover nearly every
 * requirement.
 */
export const soundSubjects: readonly Subject[] = [
  { name: "in-memory", open: () => createInMemoryBackend() },
  {
    name: "in-memory without resume",
    open: () =>
      createInMemoryBackend({ capabilities: { resume: false, preconditions: ["create"] } }),
  },
  {
    name: "read-your-writes, no preconditions",
    open: () =>
      createInMemoryBackend({ capabilities: { reads: "read-your-writes", preconditions: [] } }),
  },
  {
    name: "in-memory, a few kinds",
    open: () =>
      createInMemoryBackend({
        capabilities: {
          kinds: [
            { kind: "ConfigMap", scope: "namespaced", names: "[a-z0-9-]{1,63}" },
            { kind: "Job", scope: "namespaced", defaultNamespace: "default" },
            { kind: "Node", scope: "cluster", names: "[a-z0-9-]+" },
          ],
        },
      }),
  },
  { ...inMemory(slow)(() => {}), name: "slow" },
  durableMemory(),
  { ...durable({ backend: addsStatus })(() => {}), name: "durable-memory, semantic" },
  sharedMemory(),
  followedMemory(),
  followedMemory({ hasSync: false }),
  followedMemory({ hasOutages: true }),
  diskStore(),
  diskStore({ isAtomic: true }),
  remoteSubject(),
  remoteSubject({ hasEndpoint: true, defaultNamespace: "default" }),
  remoteSubject({ isExclusive: true, defaultNamespace: "default" }),
  remoteSubject({ isExclusive: true, hasEndpoint: true }),
];

/** Adds a status to returned manifests, and declares semantic fidelity. */
function addsStatus(inner: StoreBackend): Partial<StoreBackend> {
  const longer = <Body extends Pick<Resource, "format" | "body">>(read: Body): Body => {
    if (read.format !== "yaml" && read.format !== "json") return read;
    const text = new TextDecoder().decode(read.body);
    const live = text.startsWith("{")
      ? text.replace("{", '{"status":{"phase":"Active"},')
      : `${text}\nstatus: {phase: Active}\n`;
    return { ...read, body: new TextEncoder().encode(live) };
  };
  const watch = distorting(async function* (events) {
    for await (const event of events)
      yield "resource" in event ? { ...event, resource: longer(event.resource) } : event;
  });
  return {
    capabilities: { ...inner.capabilities, fidelity: "semantic" },
    ...watch(inner, () => {}),
    get: async (...args) => longer(await inner.get(...args)),
    list: async (...args) => {
      const list = await inner.list(...args);
      return { ...list, items: list.items.map(longer) };
    },
  };
}

/** A correct backend that waits a varying number of event loop turns before and after each call. */
function slow(inner: StoreBackend): Partial<StoreBackend> {
  let calls = 0;
  const slowly = <A extends unknown[], R>(verb: (...args: A) => Promise<R>, isWrite = false) => {
    return async (...args: A): Promise<R> => {
      const turn = calls++;
      // Do not delay the start of writes, which must keep their order.
      for (let i = 0; i < turn % 3 && !isWrite; i++) await nextTurn();
      const result = await verb(...args);
      for (let i = 0; i < (turn >> 1) % 3; i++) await nextTurn();
      return result;
    };
  };
  return {
    apply: slowly((...args: Parameters<StoreBackend["apply"]>) => inner.apply(...args), true),
    get: slowly((...args: Parameters<StoreBackend["get"]>) => inner.get(...args)),
    list: slowly((...args: Parameters<StoreBackend["list"]>) => inner.list(...args)),
    delete: slowly((...args: Parameters<StoreBackend["delete"]>) => inner.delete(...args), true),
    snapshot: slowly((...args: Parameters<StoreBackend["snapshot"]>) => inner.snapshot(...args)),
  };
}
