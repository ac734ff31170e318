/** Calls `Driver.syncResource`, the cheaper alternative to `sync` for one resource. */

import type { ResourceRef } from "../../contract/index.ts";
import { referenceKey } from "../../reference/index.ts";
import { SharedCall } from "../async/shared-call.ts";
import type { Driver } from "../driver.ts";
import type { Position } from "../feed-event.ts";
import { defaultConcurrentWrites } from "../writes/restore-entries.ts";
import type { ChangeStream } from "./change-stream.ts";
import { checkPosition } from "./event-order.ts";
import { isUnreachable } from "./head.ts";

/** The `syncResource` calls in flight. Concurrent callers for one resource share a call. */
export class ResourcePositions {
  readonly #driver: Driver;
  readonly #feed: ChangeStream;
  /** By the resource's key. */
  readonly #calls = new Map<string, SharedCall<Position | undefined>>();

  constructor(driver: Driver, feed: ChangeStream) {
    this.#driver = driver;
    this.#feed = feed;
  }

  /**
   * Resolves to a position that includes the resource's current state, or to undefined if it does
   * not exist. Returns no promise if the caller should use `sync` instead: the driver has no
   * `syncResource`, or so many calls are in flight that one `sync` is cheaper.
   */
  of(ref: ResourceRef): Promise<Position | undefined> | undefined {
    if (this.#driver.syncResource === undefined) return undefined;
    const key = referenceKey(ref);
    const call = this.#calls.get(key);
    if (call !== undefined) return this.#result(key, call);
    const limit = this.#driver.maxConcurrentWrites ?? defaultConcurrentWrites;
    if (this.#calls.size >= limit) return undefined;
    const request = async (signal: AbortSignal): Promise<Position | undefined> => {
      const position = await this.#driver.syncResource?.(ref, signal);
      return position === undefined ? undefined : checkPosition(position, "syncResource");
    };
    const first = new SharedCall(() => this.#feed.query("syncResource", request), isUnreachable);
    this.#calls.set(key, first);
    return this.#result(key, first);
  }

  async #result(
    key: string,
    call: SharedCall<Position | undefined>,
  ): Promise<Position | undefined> {
    try {
      return await call.result();
    } finally {
      if (call.isIdle && this.#calls.get(key) === call) this.#calls.delete(key);
    }
  }
}
