/** The calls that faults are aimed at. */

import {
  type ApplyResult,
  type Capabilities,
  encodeSnapshot,
  type ResourceRef,
  type WriteOptions,
} from "@engenho/sdk";
import { assert, assertEqual } from "../assertions.ts";
import { Fixtures } from "../fixtures/fixtures.ts";
import { maxBodyBytesOf } from "../fixtures/kind-capabilities.ts";
import { longestValue } from "../fixtures/large-manifests.ts";
import { snapshotEntry } from "../fixtures/snapshot-entry.ts";
import { mapConcurrently } from "../map-concurrently.ts";
import type { Context } from "../../stores/context.ts";
import { settleWithin, timedOut } from "../../stores/timing/deadline.ts";
import { readSnapshot } from "../read-snapshot.ts";
import type { Value, Values } from "./possible-state.ts";
import type { TrackedStore } from "./tracked-store.ts";

/**
 * `large` data needs several messages, or several packets of one. Clients of object stores upload a
 * `multipart` body in several requests.
 */
export type Size = "small" | "large" | "multipart";

/** One kind of call. */
export interface Call {
  /** For messages: `a create`. */
  readonly text: string;
  readonly type: "open" | "read" | "write" | "restore";
  readonly sizes: readonly Size[];
  /** Fills a new store, once for all trials. */
  fill?(store: TrackedStore, size: Size): Promise<void>;
  prepare(store: TrackedStore, size: Size): Promise<PreparedCall>;
}

export interface PreparedCall {
  start(signal: AbortSignal): Promise<unknown>;
  /** The resource that a late copy of the call would change. */
  readonly target?: string;
  /** Makes further assertions about the state after the call. */
  check?(shown: Values): void;
}

const bothSizes: readonly Size[] = ["small", "large"];

/** More than a socket delivers at once. */
const largeBytes = 80_000;

/** More than the 5 MiB of S3's smallest part. */
const multipartBytes = 5_500_000;

/** More than the smallest common page or batch. */
const manyResources = 110;

/** For writes that each take a request of their own. */
const severalResources = 6;

const blockedWriteMs = 2_000;

/** The open that creates the store. Each trial needs a store of its own. */
export const firstOpen: Call = {
  text: "the first open of a store",
  type: "open",
  sizes: ["small"],
  prepare: async (store) => ({ start: () => store.open() }),
};

export const open: Call = {
  text: "an open",
  type: "open",
  sizes: bothSizes,
  async fill(store, size) {
    const names = numbered("kept", size === "large" ? manyResources : 3);
    const length = valueLength(store, size, names.length);
    await mapConcurrently(names, 16, (name) =>
      store.retry("a write did not succeed", () =>
        store.apply(name, store.newValue("kept", length)),
      ),
    );
  },
  async prepare(store) {
    await store.within(store.backend.close(), "close() did not settle");
    return { start: () => store.open() };
  },
};

export const create: Call = {
  text: "a create",
  type: "write",
  sizes: bothSizes,
  async prepare(store, size) {
    // A late create may succeed whenever its resource is absent, so no name is used twice.
    const target = store.newName("created");
    return prepareApply(store, { verb: "create", target, ifRevision: "absent", size });
  },
};

export const replace: Call = {
  text: "a replace",
  type: "write",
  sizes: [...bothSizes, "multipart"],
  async prepare(store, size) {
    const target = store.nextTarget();
    const { revision } = await store.write(target, "old");
    return prepareApply(store, { verb: "replace", target, ifRevision: revision, size });
  },
};

export const remove: Call = {
  text: "a delete",
  type: "write",
  sizes: ["small"],
  async prepare(store) {
    const target = store.nextTarget();
    const { ref, revision } = await store.write(target, "old");
    const isConditional = store.fixtures.preconditions.includes("delete");
    const write = { values: new Map([[target, undefined]]), isConditional };
    const condition = isConditional ? { ifRevision: revision } : {};
    return {
      target,
      start: (signal) =>
        store.track(write, () => store.backend.delete(ref, { ...condition, signal })),
    };
  },
};

export const restore: Call = {
  text: "a restore",
  type: "restore",
  sizes: bothSizes,
  async prepare(store, size) {
    const isAtomic = store.capabilities.restore === "atomic";
    const largeCount = isAtomic ? manyResources : severalResources;
    const names = numbered("restored", size === "large" ? largeCount : 2);
    const value = store.newValue("new", valueLength(store, size, names.length));
    const snapshot = encodeSnapshot(
      names.map((name) => snapshotEntry(store.fixtures.manifest({ name, value }))),
    );
    await store.write("target", "old");
    const values = new Map<string, Value>(store.names.map((name) => [name, undefined]));
    for (const name of names) values.set(name, value);
    return {
      target: "target",
      start: (signal) =>
        store.track({ values, isConditional: false }, () =>
          store.backend.restore(snapshot, { signal }),
        ),
      check(shown) {
        const restored = names.filter((name) => shown.get(name) === value).length;
        assert(
          !isAtomic || restored === 0 || restored === names.length,
          `${store.situation}; then the store has ${restored} of the snapshot's ${names.length} resources, although its restores are atomic`,
        );
      },
    };
  },
};

export const catchUp: Call = {
  text: "a list that must catch up",
  type: "read",
  sizes: bothSizes,
  async fill(store, size) {
    if (size === "small") return;
    // One backlog of several pages. Writing as many for each trial would take too long.
    store.relay?.pause();
    await writeAsOther(store, size, manyResources);
    await store.relay?.release();
    store.situation = `the handle fell ${manyResources} writes behind`;
  },
  async prepare(store, size) {
    store.relay?.pause();
    await writeBacklog(store, size);
    // A read that may lag sends nothing, so the fault can only meet the change stream.
    if (store.capabilities.reads !== "linearizable") return { start: () => listAgain(store) };
    return { start: (signal) => store.list({ signal }) };
  },
};

/** A read of a handle that has missed the creation of one resource. */
function readOfMissed(
  text: string,
  read: (store: TrackedStore, ref: ResourceRef, signal: AbortSignal) => Promise<unknown>,
): Call {
  return {
    text,
    type: "read",
    sizes: ["small"],
    async prepare(store) {
      await store.witness();
      store.relay?.pause();
      const { ref } = await writePastPause(store, store.newName("missed"));
      return { start: (signal) => read(store, ref, signal) };
    },
  };
}

// The trial judges a `not_found`, as it does every error.
export const get: Call = readOfMissed("a get that must catch up", async (store, ref, signal) => {
  const { backend, fixtures } = store;
  const value = fixtures.valueOf(await backend.get(ref, fixtures.format, { signal }));
  assert(
    value?.startsWith("theirs_") === true,
    `${store.situation}; the call resolved, but with a body that was never written`,
  );
});

export const takeSnapshot: Call = readOfMissed(
  "a snapshot that must catch up",
  async (store, _ref, signal) => {
    const { present } = store;
    const entries = readSnapshot(await store.backend.snapshot({ signal }));
    const missing = present.find((name) => !entries.some(({ ref }) => ref.name === name));
    assert(
      missing === undefined,
      `${store.situation}; the call resolved, but the snapshot lacks "${missing}"`,
    );
  },
);

export const startWatch: Call = readOfMissed("the start of a watch", (store) => store.watch());

/** A correct read waits or rejects for this long. No verdict depends on the length. */
const blockedReadMs = 400;

export const reconnect: Call = {
  text: "a list that must reconnect",
  type: "read",
  sizes: bothSizes,
  // In the trials, the missed changes may arrive before the read fails. Here they cannot.
  async fill(store, size) {
    if (size === "large") return;
    await store.witness();
    store.instance.recordFault("all connections are cut and refused");
    store.relay?.block();
    await writeBacklog(store, size);
    store.situation = "the handle missed writes while it could not connect";
    const listing = listAgain(store);
    await settleWithin(Promise.allSettled([listing]), blockedReadMs);
    store.relay?.restore();
    await listing;
  },
  async prepare(store, size) {
    store.instance.recordFault("all connections are cut");
    store.relay?.cut();
    store.relay?.pause();
    await writeBacklog(store, size);
    return { start: () => listAgain(store) };
  },
};

/** Whether the backend promises to take a body of the size `multipart`. */
export function takesMultipart({ capabilities, subject }: Context): boolean {
  const { kind } = new Fixtures(capabilities, subject);
  const limit = Math.min(
    maxBodyBytesOf(capabilities, kind),
    capabilities.assuredBodyBytes ?? Infinity,
  );
  return limit > 2 * multipartBytes;
}

/** Whether a call only consists of other writes, as a restore does that is not atomic. */
export function repeatsWrites(call: Call, capabilities: Capabilities): boolean {
  return call === restore && capabilities.restore !== "atomic";
}

interface Apply {
  readonly verb: "create" | "replace";
  readonly target: string;
  readonly ifRevision: NonNullable<WriteOptions["ifRevision"]>;
  readonly size: Size;
}

/** Uses a precondition where it can: a write that is sent twice then conflicts with itself. */
function prepareApply(
  store: TrackedStore,
  { verb, target, ifRevision, size }: Apply,
): PreparedCall {
  const value = store.newValue("new", valueLength(store, size, 1));
  const condition = store.fixtures.preconditions.includes(verb) ? { ifRevision } : {};
  return {
    target,
    async start(signal) {
      const { operation } = await store.apply(target, value, { ...condition, signal });
      assertEqual(operation, `${verb}d`, `${store.situation}; its operation`);
    },
  };
}

async function writeBacklog(store: TrackedStore, size: Size): Promise<void> {
  await writeAsOther(store, size, size === "large" ? severalResources : 2);
}

/** The sizes are mixed, because a system may store a small record before an earlier large one. */
async function writeAsOther(store: TrackedStore, size: Size, count: number): Promise<void> {
  await store.witness();
  const longest = valueLength(store, size, Math.min(count / 3, 20));
  await mapConcurrently(numbered("missed", count), 8, (name, index) =>
    writePastPause(store, name, [longest, 0, longest >> 2][index % 3]),
  );
}

async function writePastPause(store: TrackedStore, name: string, length = 0): Promise<ApplyResult> {
  const writing = store.writeAsOther(name, length);
  // The paused handle may hold a lock. Only CONC-016 asks that others can write then.
  if ((await settleWithin(writing, blockedWriteMs)) === timedOut) await store.relay?.release();
  return await writing;
}

function listAgain(store: TrackedStore): Promise<unknown> {
  return store.retry("the handle did not catch up", () => store.list());
}

function numbered(prefix: string, length: number): string[] {
  return Array.from({ length }, (_, index) => `${prefix}-${100 + index}`);
}

/** The length of each of `count` values that together have this size. */
function valueLength(store: TrackedStore, size: Size, count: number): number {
  if (size === "small") return 0;
  if (size === "multipart") return multipartBytes;
  const limit = Math.min(largeBytes, maxBodyBytesOf(store.capabilities, store.fixtures.kind));
  // Leave room for the label and for a longer name.
  const longest = longestValue(store.backend, "a", limit) - 128;
  return Math.max(0, Math.min(longest, Math.floor(largeBytes / count)));
}
