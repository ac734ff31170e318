/** Tracks whether a store is open, failed or closed, and rejects calls accordingly. */

import { BackendError, type BackendErrorDetails, type Diagnostics } from "../contract/index.ts";
import { StoreFailedError } from "./driver-errors.ts";

/**
 * The state only moves forward: open, possibly failed, closed. An open store can also have a
 * temporary outage.
 */
export class Lifecycle {
  /** The most recent error from an operation or from the change stream. */
  lastError: string | null = null;
  readonly #backend: string;
  #state: Diagnostics["state"] = "open";
  #failure: Error | undefined;
  #outage: Error | undefined;
  readonly #whenFailed: ((failure: BackendError) => void)[] = [];
  #stopListening: (() => void) | undefined;

  constructor(backend: string) {
    this.#backend = backend;
  }

  get state(): Diagnostics["state"] {
    return this.#state;
  }

  /** Throws unless the store is open and available. */
  checkOpen(): void {
    if (this.#state === "closing" || this.#state === "closed") {
      throw new BackendError("closed", "the backend is closed");
    }
    this.checkAvailable();
  }

  /**
   * Throws if the store has failed or is in an outage. Unlike `checkOpen`, it lets accepted writes
   * finish during close.
   */
  checkAvailable(): void {
    if (this.#failure !== undefined) throw this.#unavailable({ outcome: "none" });
    if (this.#outage !== undefined) throw this.#beginOutage(this.#outage, { outcome: "none" });
  }

  /** Fails the store permanently. Returns the error for the call that hit the failure. */
  fail(cause: StoreFailedError): BackendError {
    const isFirst = this.#failure === undefined;
    this.#failure ??= cause;
    if (this.#state === "open") this.#state = "failed";
    if (isFirst) {
      // Writes that are waiting for the change stream have already been sent, so their outcome is
      // unknown.
      const failure = this.#unavailable({ outcome: "unknown" });
      for (const listener of this.#whenFailed) listener(failure);
    }
    return this.#unavailable({ outcome: cause.outcome });
  }

  /** Fails the store when the driver's signal is aborted, unless the store is closed by then. */
  failOnAbort(signal: AbortSignal): void {
    const onAbort = (): void => {
      const { reason } = BackendError.from(signal.reason);
      const cause = new StoreFailedError(reason, { cause: signal.reason });
      this.lastError = this.fail(cause).message;
    };
    if (signal.aborted) return onAbort();
    signal.addEventListener("abort", onAbort);
    this.#stopListening = () => signal.removeEventListener("abort", onAbort);
  }

  /** Registers a listener that is called once if the store fails. */
  whenFailed(listener: (failure: BackendError) => void): void {
    this.#whenFailed.push(listener);
  }

  /**
   * Makes every call `unavailable` until {@link Lifecycle.recovered}. Returns the error for writes
   * that are waiting.
   */
  beginOutage(cause: Error): BackendError {
    this.#outage = cause;
    return this.#beginOutage(cause, { outcome: "unknown" });
  }

  /** Ends the outage. */
  recovered(): void {
    this.#outage = undefined;
  }

  /** The error that ends watches when the store fails or an outage begins. */
  watchFailure(): BackendError {
    const details = { backend: this.#backend, verb: "watch", outcome: "none" } as const;
    if (this.#failure !== undefined || this.#outage === undefined)
      return this.#unavailable(details);
    return this.#beginOutage(this.#outage, details);
  }

  closing(): void {
    this.#state = "closing";
  }

  closed(): void {
    this.#state = "closed";
    this.#stopListening?.();
  }

  #unavailable(details: BackendErrorDetails): BackendError {
    const cause = this.#failure;
    const reason = `the store has failed and must be reopened: ${cause?.message}`;
    return new BackendError("unavailable", reason, { ...details, retryable: false, cause });
  }

  #beginOutage(cause: Error, details: BackendErrorDetails): BackendError {
    const reason = `the change stream is unavailable: ${cause.message}`;
    return new BackendError("unavailable", reason, { ...details, retryable: true, cause });
  }
}
