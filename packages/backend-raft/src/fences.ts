/**
 * Fences unanswered writes, which a stalled member may apply late. That is dangerous when the
 * write's condition can become true again (the key is absent, or the pointer is unchanged), because
 * it could undo acknowledged writes. Such a write therefore also requires its fence key to be
 * absent, and creating that key cancels it for good.
 */

import { BackendError } from "@engenho/sdk";
import type { Draft } from "@engenho/sdk/internal";
import { type EtcdClient, outcomeCheckShare } from "./etcd/etcd-client.ts";
import { etcdError } from "./etcd/etcd-error.ts";
import { type Compare, compareTarget, txnCall } from "./etcd/messages.ts";
import type { Layout } from "./layout.ts";
import type { OperationId } from "./stored-value.ts";

/** What must not be written until a fence is in place: one key, or the whole store. */
export type FenceScope = Uint8Array | "everything";

/** The fences of one handle. */
export class Fences {
  readonly #client: EtcdClient;
  readonly #layout: Layout;
  /** The writes whose fence could not be created yet, by scope. */
  readonly #pending = new Map<string, OperationId[]>();

  constructor(client: EtcdClient, layout: Layout) {
    this.#client = client;
    this.#layout = layout;
  }

  /** The condition that lets a write be fenced later. */
  condition(operation: OperationId): Draft<Compare> {
    const key = this.#layout.fenceKey(operation);
    return { target: compareTarget.created, key, createRevision: 0n };
  }

  /**
   * Fences a write, and returns whether that succeeded. If so, the write can no longer happen. If
   * not, {@link settle} tries again.
   */
  async fence(operation: OperationId, scope: FenceScope): Promise<boolean> {
    try {
      await this.#put(operation, outcomeCheckShare / 2);
      return true;
    } catch {
      const name = nameOf(scope);
      this.#pending.set(name, [...(this.#pending.get(name) ?? []), operation]);
      return false;
    }
  }

  /**
   * Creates the pending fences that a write to `key`, or a restore, must wait for.
   *
   * @throws BackendError with outcome `none`: `unavailable`, or a permanent error such as
   *   `no_space`.
   */
  async settle(key?: Uint8Array): Promise<void> {
    if (this.#pending.size === 0) return;
    const names = ["everything", ...(key === undefined ? [] : [nameOf(key)])];
    for (const name of names) {
      const operations = this.#pending.get(name) ?? [];
      try {
        await Promise.all(operations.map((operation) => this.#put(operation)));
      } catch (cause) {
        const { code, reason, retryable } = BackendError.from(etcdError(cause));
        const what = `an earlier write got no response and may still be applied, and it cannot be cancelled now: ${reason}`;
        throw new BackendError(retryable ? "unavailable" : code, what, {
          outcome: "none",
          retryable,
          cause,
        });
      }
      this.#pending.delete(name);
    }
  }

  /**
   * Drops pending fences for resources after a restore. Late writes to an old generation fail their
   * condition anyway.
   */
  forgetResources(): void {
    for (const name of this.#pending.keys()) if (name !== "everything") this.#pending.delete(name);
  }

  async #put(operation: OperationId, share?: number): Promise<void> {
    const put = { key: this.#layout.fenceKey(operation), value: [] };
    await this.#client.retryingCall(txnCall, { success: [{ put }] }, share);
  }
}

function nameOf(scope: FenceScope): string {
  return scope === "everything" ? scope : Buffer.from(scope).toString("hex");
}
