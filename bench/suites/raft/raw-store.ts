/** Writes and reads keys like a store's, without the backend. */

import type { LoadedEntry, ResourceRef } from "@engenho/sdk";
import { endpoints, freshPrefix } from "./cluster.ts";
import { RawEtcd } from "./raw-etcd.ts";
import { guardedPuts, range, storedValue } from "./raw-messages.ts";

/** The operations that the floors use. */
export interface RawStore {
  readonly etcd: RawEtcd;
  /** The transaction that creates an entry. */
  creation(entry: LoadedEntry): Uint8Array;
  /** The transaction that creates or replaces entries. */
  puts(entries: readonly LoadedEntry[]): Uint8Array;
  /** The request that reads one entry. */
  reading(ref: ResourceRef): Uint8Array;
  /** Removes all entries. */
  clear(): Promise<void>;
}

/** Connects to the first member, which the backend uses too. */
export async function openRawStore(): Promise<RawStore> {
  const [endpoint = ""] = await endpoints();
  const etcd = new RawEtcd(endpoint);
  const prefix = freshPrefix();
  const guard = await etcd.guard(`${prefix}/:current`);
  const generation = `${prefix}/:g/${crypto.randomUUID()}`;
  const keyOf = ({ kind, namespace = "", name }: ResourceRef): string =>
    `${generation}/${kind}/${namespace}/${name}`;
  const keyAndValue = ({ ref, envelope }: LoadedEntry) => ({
    key: keyOf(ref),
    value: storedValue(envelope),
  });
  return {
    etcd,
    creation: (entry) => {
      // The second key is the fence that the backend also checks on a creation.
      const absent = [keyOf(entry.ref), `${prefix}/:recalled/${crypto.randomUUID()}`];
      return guardedPuts(guard, [keyAndValue(entry)], absent);
    },
    puts: (entries) => guardedPuts(guard, entries.map(keyAndValue)),
    reading: (ref) => range(keyOf(ref)),
    clear: () => etcd.remove(`${generation}/`, `${generation}0`),
  };
}
