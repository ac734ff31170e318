/**
 * Leases. An id is the expiry time in milliseconds, times 1,000, plus a counter. So a grant writes
 * nothing, a restart extends nothing, and an id that kube-apiserver has cached stays valid.
 */

import type { KeyValue, Lease } from "../protocol/messages.ts";
import { etcdError } from "../protocol/rpc-error.ts";

const idsPerMs = 1_000;

/** As in etcd with its default timeouts. */
const minTtlSeconds = 2;

/** About 160 years. The ids of longer leases would not be safe integers. */
const maxTtlSeconds = 5e9;

export class Leases {
  readonly #now: () => number;
  readonly #keys = new Map<number, Set<string>>();
  #grants = 0;

  /** @param now Milliseconds since the Unix epoch. */
  constructor(now: () => number) {
    this.#now = now;
  }

  /** @throws RpcError If the time is too long. */
  grant(seconds: number): Lease {
    if (seconds > maxTtlSeconds) throw etcdError("leaseTooLong");
    const ttl = Math.max(seconds, minTtlSeconds);
    const expiry = Math.floor(this.#now()) + ttl * 1_000;
    return { id: expiry * idsPerMs + (this.#grants++ % idsPerMs), ttl };
  }

  isValid(id: number): boolean {
    return Number.isSafeInteger(id) && Math.floor(id / idsPerMs) > this.#now();
  }

  /** Records that a key has changed. */
  track(before: KeyValue | undefined, { key, lease }: KeyValue): void {
    if (before !== undefined && before.lease !== 0) {
      const keys = this.#keys.get(before.lease);
      keys?.delete(key);
      if (keys?.size === 0) this.#keys.delete(before.lease);
    }
    if (lease !== 0) this.#keys.getOrInsertComputed(lease, () => new Set()).add(key);
  }

  /** The keys whose lease has expired. */
  *expiredKeys(): Generator<string> {
    for (const [id, keys] of this.#keys) if (!this.isValid(id)) yield* keys;
  }
}
