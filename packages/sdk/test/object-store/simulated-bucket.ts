/** An object store in memory, whose requests a test can pause, fail, repeat or count. */

import type { StoreBackend } from "@engenho/sdk";
import {
  createObjectStoreBackend,
  type ObjectStore,
  type ObjectStoreOptions,
} from "@engenho/sdk/object-store";

export interface Request {
  readonly method: "list" | "get" | "create" | "remove";
  /** The key, the first key, or where the list starts. */
  readonly key: string;
}

/**
 * Stands between a client and the bucket. `send` has the request's effect, and may be called at any
 * time.
 */
export type Network = <T>(request: Request, send: () => T) => Promise<T>;

export class SimulatedBucket {
  objects: Map<string, Uint8Array> = new Map();
  readonly requests: Request[] = [];
  pageSize = 1_000;
  maxObjectBytes: number | undefined;

  keys(pattern: RegExp = /./): string[] {
    return [...this.objects.keys()].filter((key) => pattern.test(key)).sort();
  }

  client(network: Network = async (_, send) => send()): ObjectStore {
    const request: Network = (what, send) => {
      this.requests.push(what);
      return network(what, send);
    };
    return {
      maxObjectBytes: this.maxObjectBytes,
      list: (after) =>
        request({ method: "list", key: after }, () => {
          const keys = [...this.objects.keys()].filter((key) => key > after).sort();
          return { keys: keys.slice(0, this.pageSize), more: keys.length > this.pageSize };
        }),
      get: (key) => request({ method: "get", key }, () => this.objects.get(key)),
      create: (key, bytes) =>
        request({ method: "create", key }, () => {
          if (bytes.length > (this.maxObjectBytes ?? Infinity)) throw new Error("too large");
          if (this.objects.has(key)) return false;
          this.objects.set(key, new Uint8Array(bytes));
          return true;
        }),
      remove: (keys) =>
        request({ method: "remove", key: keys[0] ?? "" }, () => {
          for (const key of keys) this.objects.delete(key);
        }),
    };
  }

  /** Opens a handle that does not poll, unless `options` says so. */
  open(network?: Network, options: Partial<ObjectStoreOptions> = {}): Promise<StoreBackend> {
    const settings = { name: "test", pollMs: Infinity, ...options };
    return createObjectStoreBackend(this.client(network), settings);
  }
}
