/**
 * The errors with a special meaning when a driver throws them. A plugin may bring its own copy of
 * this package, so `instanceof` recognises them across copies.
 */

import { BackendError, type Outcome } from "../contract/index.ts";
import { inheritsFrom, isError } from "../contract/is-error.ts";

/** Marks a ForeignObjectError, whose `name` is that of every BackendError. */
const foreignObject = Symbol.for("engenho.error.foreignObject");

/**
 * Throw it from `put` or `remove` if the system has an object of that name that does not belong to
 * this store. The caller gets a non-retryable `conflict` at once, whereas the SDK retries an
 * ordinary `conflict`.
 *
 * By convention, a backend's `adopt: true` option takes over such objects. Mention it in the
 * message.
 *
 * @example
 * if (found !== undefined && !isOurs(found) && !adopt)
 *   throw new ForeignObjectError(
 *     `unit ${name} belongs to another owner; set adopt: true to take it over`,
 *   );
 */
export class ForeignObjectError extends BackendError {
  /**
   * Creates a `conflict` with outcome `none`.
   *
   * @param reason One line that names the object and says what to do.
   */
  constructor(reason: string, options: ErrorOptions = {}) {
    super("conflict", reason, { ...options, outcome: "none", retryable: false });
    Object.defineProperty(this, foreignObject, { value: true });
  }

  /** Makes `instanceof ForeignObjectError` true for errors from another copy of this package. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    if (inheritsFrom(value, this)) return true;
    if (this !== ForeignObjectError || !BackendError.is(value, "conflict")) return false;
    return foreignObject in value;
  }
}

/**
 * Throw it if acknowledged writes may have been lost, for example after a failed fsync. Every later
 * operation is `unavailable`, with the first such error as its cause, until the store is reopened.
 *
 * @example
 * if (this.#failure !== undefined)
 *   throw new StoreFailedError(this.#failure.message, { outcome: "none" });
 */
export class StoreFailedError extends Error {
  /** Always `StoreFailedError`. */
  override readonly name = "StoreFailedError";
  /** The outcome reported for the write that threw it. Use `none` if that write had not started. */
  readonly outcome: Exclude<Outcome, "pending">;

  /**
   * Creates the error.
   *
   * @param options `outcome` defaults to `unknown`.
   */
  constructor(
    message: string,
    options: ErrorOptions & { readonly outcome?: Exclude<Outcome, "pending"> } = {},
  ) {
    super(message, options);
    this.outcome = options.outcome ?? "unknown";
  }

  /** Makes `instanceof StoreFailedError` true for errors from another copy of this package. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    if (inheritsFrom(value, this)) return true;
    if (this !== StoreFailedError || !isError(value)) return false;
    return value.name === "StoreFailedError" && "outcome" in value;
  }
}
