/** Calls the driver's `live` method and cancels pending calls on close. */

import {
  BackendError,
  type LiveOptions,
  type LiveState,
  type ResourceRef,
} from "../contract/index.ts";
import { orReason, unlessAborted } from "./async/unless-aborted.ts";
import type { Driver } from "./driver.ts";
import { StoreFailedError } from "./driver-errors.ts";
import type { Lifecycle } from "./lifecycle.ts";
import { withoutEffect } from "./without-effect.ts";
import { wrongResult } from "./wrong-result.ts";

export class LiveReads {
  readonly #driver: Driver;
  readonly #lifecycle: Lifecycle;
  readonly #closing: AbortController = new AbortController();

  constructor(driver: Driver, lifecycle: Lifecycle) {
    this.#driver = driver;
    this.#lifecycle = lifecycle;
  }

  /**
   * @throws BackendError `not_found` if the system no longer has the resource; `aborted`; `closed`.
   */
  async read(ref: ResourceRef, options: LiveOptions): Promise<LiveState> {
    const { signal: caller, statusOnly = false } = options;
    const closing = this.#closing.signal;
    const signal = caller === undefined ? closing : AbortSignal.any([caller, closing]);
    try {
      const answer = Promise.resolve(this.#driver.live?.(ref, signal, { statusOnly }));
      const found = await orReason(unlessAborted(answer, caller), closing);
      if (found === undefined)
        throw new BackendError("not_found", "the resource no longer exists in the system");
      if (found === null)
        throw wrongResult("driver.live", "{ ready, reason, object } or undefined", found);
      const { ready, reason, object } = found;
      return { ref, ready, reason, object };
    } catch (error) {
      throw withoutEffect(error instanceof StoreFailedError ? this.#lifecycle.fail(error) : error);
    }
  }

  /** Cancels all pending reads. */
  close(): void {
    this.#closing.abort(new BackendError("closed", "the backend was closed during the call"));
  }
}
