/** Limits the size of the data, and keeps etcd's NOSPACE alarm. */

import { etcdError } from "../protocol/rpc-error.ts";
import type { Keyspace } from "./keyspace.ts";

/** The memory that a key takes in the face and the store's cache, besides its key and value. */
const keyOverhead = 2_048;

export class Quota {
  readonly maxBytes: number;
  readonly #keyspace: Keyspace;
  /** What the last refused write would have added, while the alarm is raised. */
  #refusedBytes: number | undefined;

  constructor(keyspace: Keyspace, maxBytes: number) {
    this.#keyspace = keyspace;
    this.maxBytes = maxBytes;
  }

  get usedBytes(): number {
    return this.#keyspace.bytes + this.#keyspace.keyCount * keyOverhead;
  }

  /** Unlike etcd's, the alarm blocks nothing, and ends once the refused write would fit. */
  get hasAlarm(): boolean {
    return this.#refusedBytes !== undefined && !this.#fits(this.#refusedBytes);
  }

  disarm(): void {
    this.#refusedBytes = undefined;
  }

  /** @throws RpcError If the write would grow the data beyond the quota. */
  check(key: string, value: Uint8Array): void {
    if (!this.hasAlarm) this.disarm();
    const before = this.#keyspace.get(key);
    const growth =
      before === undefined
        ? key.length + value.length + keyOverhead
        : value.length - before.value.length;
    if (growth <= 0 || this.#fits(growth)) return;
    this.#refusedBytes = growth;
    throw etcdError("noSpace");
  }

  #fits(growth: number): boolean {
    return this.usedBytes + growth <= this.maxBytes;
  }
}
