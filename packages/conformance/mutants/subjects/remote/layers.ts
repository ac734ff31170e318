/** Subjects that reach the key-value server through `withPolling` or as an object store. */

import { createBackend, type PolledLog, withPolling } from "@engenho/sdk";
import { createObjectStoreBackend, type ObjectStore } from "@engenho/sdk/object-store";
import type { Subject } from "@engenho/conformance";
import type { Reached } from "../../mutant.ts";
import { bodyLimit } from "../body-limit.ts";
import { driverOf, eventOf, type Handle } from "./driver.ts";
import { type RemoteOptions, remoteSubject } from "./subject.ts";

const keysPerPage = 1_000;

/** An object store with a bug in its methods. */
export function remoteObjects(
  bug: (inner: ObjectStore, reached: Reached) => Partial<ObjectStore>,
  options: Pick<RemoteOptions, "usesHttp"> = {},
): (reached: Reached) => Subject {
  return (reached) =>
    layered("object store", options, (handle) => {
      const inner = objectsOf(handle);
      return createObjectStoreBackend(
        { ...inner, ...bug(inner, reached) },
        { name: "objects", pollMs: 100, capabilities: { ...bodyLimit, durability: "none" } },
      );
    });
}

/**
 * A client that also lists the last key that it has created, as one with a cache does. Otherwise
 * the SDK would notice a `create` that wrongly returns true.
 */
export function listingOwnUpload(
  inner: ObjectStore,
  create: ObjectStore["create"],
): Partial<ObjectStore> {
  let uploaded: string[] = [];
  return {
    async create(key, bytes, signal) {
      const isCreated = await create(key, bytes, signal);
      uploaded = isCreated && key.endsWith(".commit") ? [key] : [];
      return isCreated;
    },
    async list(after, signal) {
      const page = await inner.list(after, signal);
      return page.more === true ? page : { keys: [...new Set([...page.keys, ...uploaded])] };
    },
  };
}

/** A polling driver with a bug in its log. */
export function remotePolled(
  bug: (inner: PolledLog, reached: Reached) => Partial<PolledLog>,
): (reached: Reached) => Subject {
  return (reached) =>
    layered("polled log", {}, (handle) => {
      const { api, store } = handle;
      const inner: PolledLog = {
        pollMs: 100,
        latest: async () => BigInt(await api.head(store)),
        readAfter: async (position) =>
          (await api.readLog(store, Number(position))).records.map(eventOf),
      };
      const driver = withPolling(driverOf(handle), { ...inner, ...bug(inner, reached) });
      return createBackend(driver, { name: "polled", capabilities: bodyLimit });
    });
}

/** Leaves out the hooks that depend on how the plain driver lays out a store. */
function layered(
  name: string,
  options: RemoteOptions,
  backendOf: NonNullable<RemoteOptions["backendOf"]>,
): Subject {
  const subject = remoteSubject({ ...options, hasEndpoint: true, backendOf });
  const open = subject.open.bind(subject);
  return {
    name,
    open,
    reopen: open,
    cleanup: async (context) => await subject.cleanup?.(context),
    get endpoint() {
      return subject.endpoint;
    },
  };
}

function objectsOf({ api, store, prefix, parts }: Handle): ObjectStore {
  const empty = { store, isFenced: false, deletes: [], puts: [] };
  return {
    async list(after) {
      const rows = await api.range(prefix, prefix + after, keysPerPage + 1);
      const keys = rows.slice(0, keysPerPage).map(({ ref }) => ref.name);
      return { keys, more: rows.length > keysPerPage };
    },
    async get(name) {
      const [row] = await api.range(prefix + name, "", 1);
      return row?.ref.name === name ? row.envelope.slice() : undefined;
    },
    async create(name, bytes) {
      const key = prefix + name;
      const puts = [{ key, ref: { kind: "Object", name }, envelope: Uint8Array.from(bytes) }];
      const result = await api.commit({ ...empty, puts, condition: { key, revision: "absent" } });
      return result !== "conflict";
    },
    async remove(names) {
      await api.commit({ ...empty, deletes: names.map((name) => prefix + name) });
    },
    close: () => parts.close(),
  };
}
