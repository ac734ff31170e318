/** Mutants that are wrong only under concurrency. */

import { setImmediate as nextTurn } from "node:timers/promises";
import {
  BackendError,
  type Resource,
  type ResourceRef,
  type Revision,
  type StoreBackend,
  type WriteOptions,
} from "@engenho/sdk";
import { type Bug, inMemory } from "../subjects/bug.ts";
import type { Mutant, Reached } from "../mutant.ts";
import { distorting } from "../subjects/watch-bug.ts";

export const concurrencyMutants: readonly Mutant[] = [
  {
    id: "get-shared-in-flight",
    title: "shares the result of an in-flight get with later callers",
    breaks: ["CONC-001", "CONC-011"],
    mayFail: ["CONC-005"],
    says: /explains their results/,
    make: inMemory(sharesGets),
  },
  {
    id: "reads-from-replicas",
    title: "reads from two replicas in turn",
    breaks: ["CONC-002"],
    says: /read an older revision after it had seen a newer one/,
    make: inMemory(readsReplicas),
  },
  {
    id: "revision-compared-by-body",
    title: "checks ifRevision by comparing bodies instead of revisions",
    breaks: ["CONC-003"],
    says: /stale .*: expected a rejection with "conflict"/,
    make: inMemory(comparesBodies),
  },
  {
    id: "delete-checked-early",
    title: "checks a delete's revision before the delete is queued",
    breaks: ["CONC-004"],
    mayFail: ["CONC-001"],
    make: inMemory(checksDeletesEarly),
  },
  {
    id: "delete-carried-out-late",
    title: "carries out a delete long after it was aborted",
    breaks: ["CONC-005"],
    says: /aborted-/,
    make: inMemory(deletesLate),
  },
  {
    id: "list-shared-in-flight",
    title: "shares the result of an in-flight list with later callers",
    breaks: ["CONC-006"],
    says: /a list during concurrent writes/,
    make: inMemory(sharesLists),
  },
  {
    id: "list-one-by-one",
    title: "reads a list's items one at a time",
    breaks: ["CONC-007"],
    says: /a list (?:taken )?during concurrent writes/,
    make: inMemory(listsOneByOne),
  },
  {
    id: "snapshot-shared-in-flight",
    title: "shares the result of an in-flight snapshot with later callers",
    breaks: ["CONC-008"],
    says: /a snapshot during concurrent writes/,
    make: inMemory(sharesSnapshots),
  },
  {
    id: "watch-reads-bodies-late",
    title: "fills in an event's body from a later read",
    breaks: ["CONC-009"],
    says: /"modified" .*got the newer body/,
    make: inMemory(readsEventsLate),
  },
  {
    id: "list-cursor-late",
    title: "gets a list's cursor after reading its items",
    breaks: ["CONC-010"],
    says: /from the cursor of a list taken during concurrent writes/,
    make: inMemory(readsCursorsLate),
  },
];

/**
 * Single-flight: a caller that arrives while a call with the same key is in flight gets that call's
 * result.
 */
function sharing<T>(reached: Reached): (key: string, call: () => Promise<T>) => Promise<T> {
  const flights = new Map<string, Promise<T>>();
  return (key, call) => {
    if (flights.has(key)) reached();
    const flight =
      flights.get(key) ??
      call()
        .then(async (result) => {
          await nextTurn();
          return result;
        })
        .finally(() => flights.delete(key));
    flights.set(key, flight);
    return flight;
  };
}

function copyOf(resource: Resource): Resource {
  return { ...resource, body: resource.body.slice() };
}

function sharesGets(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const share = sharing<Resource>(reached);
  return {
    get: async (ref, format, options) =>
      options === undefined
        ? copyOf(await share(JSON.stringify([ref, format]), () => inner.get(ref, format)))
        : inner.get(ref, format, options),
  };
}

function sharesLists(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const share = sharing<Awaited<ReturnType<StoreBackend["list"]>>>(reached);
  return {
    list: async (kind, namespace, format, options) => {
      if (options !== undefined) return inner.list(kind, namespace, format, options);
      const key = JSON.stringify([kind, namespace, format]);
      const { items, cursor } = await share(key, () => inner.list(kind, namespace, format));
      return { items: items.map(copyOf), cursor };
    },
  };
}

function sharesSnapshots(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const share = sharing<Uint8Array>(reached);
  return {
    snapshot: async (options) =>
      options === undefined
        ? (await share("", () => inner.snapshot())).slice()
        : inner.snapshot(options),
  };
}

/**
 * A write reaches one replica immediately and the other when it is acknowledged. Reads alternate
 * between them.
 */
function readsReplicas(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const latest = new Map<string, Resource>();
  const behind = new Map<string, { readonly old: Resource; reads: number }>();
  return {
    capabilities: { ...inner.capabilities, reads: "read-your-writes" },
    apply: async (format, body, options) => {
      const result = await inner.apply(format, body, options);
      const key = JSON.stringify(result.ref);
      const old = latest.get(key);
      const now = await inner.get(result.ref, "yaml").catch(() => undefined);
      if (now !== undefined) latest.set(key, now);
      if (old === undefined) return result;
      behind.set(key, { old, reads: 0 });
      for (let turn = 0; turn < 8; turn++) await nextTurn();
      behind.delete(key);
      return result;
    },
    delete: async (ref, options) => {
      await inner.delete(ref, options);
      for (const replica of [latest, behind]) replica.delete(JSON.stringify(ref));
    },
    restore: async (snapshot, options) => {
      for (const replica of [latest, behind]) replica.clear();
      await inner.restore(snapshot, options);
    },
    get: async (ref, format, options) => {
      const replica = format === "yaml" ? behind.get(JSON.stringify(ref)) : undefined;
      if (replica === undefined || replica.reads++ % 2 === 0)
        return inner.get(ref, format, options);
      reached();
      // Yield, so that a client that retries on conflict does not starve the others.
      await nextTurn();
      return copyOf(replica.old);
    },
  };
}

/** Accepts a stale `ifRevision` if the resource has the same body again. */
function comparesBodies(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const bodies = new Map<Revision, string>();
  const present = async (ref: ResourceRef): Promise<Resource | undefined> => {
    const { items } = await inner.list(ref.kind, ref.namespace, "native");
    return items.find(({ ref: other }) => JSON.stringify(other) === JSON.stringify(ref));
  };
  const reported = new Map<string, ResourceRef>();
  const condition = async <O extends WriteOptions>(ref: ResourceRef, options: O): Promise<O> => {
    const now = await present(ref);
    const { ifRevision } = options;
    if (now === undefined || ifRevision === undefined || ifRevision === "absent") return options;
    const isSame = bodies.get(ifRevision) === Buffer.from(now.body).toString("base64");
    if (isSame && ifRevision !== now.revision) reached();
    return isSame ? { ...options, ifRevision: now.revision } : options;
  };
  return {
    apply: async (format, body, options) => {
      const key = body instanceof Uint8Array ? Buffer.from(body).toString("base64") : "";
      const known = reported.get(key);
      const isConditional = known !== undefined && typeof options?.ifRevision === "string";
      const copy = isConditional ? new Uint8Array(body) : body;
      const given = isConditional ? await condition(known, options) : options;
      const result = await inner.apply(format, copy, given);
      reported.set(key, result.ref);
      const now = await present(result.ref);
      if (now?.revision === result.revision)
        bodies.set(now.revision, Buffer.from(now.body).toString("base64"));
      return result;
    },
    delete: async (ref, options) =>
      inner.delete(
        ref,
        typeof options?.ifRevision === "string" ? await condition(ref, options) : options,
      ),
    restore: async (snapshot, options) => {
      bodies.clear();
      await inner.restore(snapshot, options);
    },
  };
}

function checksDeletesEarly(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  return {
    delete: async (ref, options) => {
      if (options?.ifRevision === undefined || options.signal !== undefined)
        return inner.delete(ref, options);
      const { items } = await inner.list(ref.kind, ref.namespace, "native");
      const present = items.find((item) => item.ref.name === ref.name);
      if (present?.revision !== options.ifRevision) return inner.delete(ref, options);
      await nextTurn();
      reached();
      return inner.delete(ref);
    },
  };
}

function deletesLate(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  return {
    delete: async (ref, options) => {
      const { signal } = options ?? {};
      if (signal === undefined || signal.aborted) return inner.delete(ref, options);
      await nextTurn();
      if (!signal.aborted) return inner.delete(ref, options);
      reached();
      setTimeout(() => void inner.delete(ref).catch(() => {}), 2);
      const about = { verb: "delete", backend: inner.name, ref, outcome: "unknown" } as const;
      throw new BackendError("aborted", "the caller gave up", about);
    },
  };
}

function listsOneByOne(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  return {
    list: async (kind, namespace, format, options) => {
      const { items, cursor } = await inner.list(kind, namespace, format, options);
      const read: Resource[] = [];
      for (const item of items) {
        await nextTurn();
        const now = await inner.get(item.ref, item.format).catch(() => undefined);
        if (now?.revision !== item.revision) reached();
        if (now !== undefined) read.push(now);
      }
      return { items: read, cursor };
    },
  };
}

/** Reads the body after the write has returned, when another write may have replaced it. */
function readsEventsLate(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  const late = new Map<Revision, Promise<Resource | undefined>>();
  const reading: Bug = distorting(async function* (events) {
    for await (const event of events) {
      if (event.type !== "modified") yield event;
      else {
        const { format, revision } = event.resource;
        const read = await late.get(revision);
        if (read !== undefined && read.revision !== revision) reached();
        yield read === undefined || read.format !== format
          ? event
          : { ...event, resource: { ...event.resource, body: read.body.slice() } };
      }
    }
  });
  const { watch } = reading(inner, reached);
  return {
    ...(watch === undefined ? {} : { watch }),
    apply: async (format, body, options) => {
      const result = await inner.apply(format, body, options);
      const read = nextTurn()
        .then(() => inner.get(result.ref, format))
        .catch(() => undefined);
      late.set(result.revision, read);
      await read;
      return result;
    },
  };
}

function readsCursorsLate(inner: StoreBackend, reached: Reached): Partial<StoreBackend> {
  return {
    list: async (kind, namespace, format, options) => {
      const { items, cursor: own } = await inner.list(kind, namespace, format, options);
      await nextTurn();
      const { cursor } = await inner.list(kind, namespace, format, options);
      if (cursor !== own) reached();
      return { items, cursor };
    },
  };
}
