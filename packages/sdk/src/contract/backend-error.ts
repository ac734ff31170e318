/** The error class that every backend throws. */

// Every entry point loads this module.
// oxlint-disable-next-line import/no-unassigned-import
import "./refuse-old-runtime.ts";
import type { Verb } from "./capabilities.ts";
import { inheritsFrom, isError } from "./is-error.ts";
import type { ResourceRef } from "./resource.ts";

/** The standard error codes. A package may add its own; treat an unknown code like `internal`. */
export const errorCodes = [
  "unsupported",
  "unsupported_format",
  "invalid_manifest",
  "invalid_reference",
  "not_found",
  "conflict",
  "too_large",
  "no_space",
  "corrupt",
  "locked",
  "unavailable",
  "timeout",
  "aborted",
  "permission_denied",
  "closed",
  "internal",
] as const;

/** Identifies what went wrong. Codes are stable within a major version; messages are not. */
export type ErrorCode = (typeof errorCodes)[number] | (string & {});

/**
 * The effect of a failed call: `none` (nothing changed), `unknown` (the write may have happened) or
 * `pending` (a delete has started and cannot be undone).
 */
export type Outcome = "none" | "unknown" | "pending";

/** Optional details for a {@link BackendError}. */
export interface BackendErrorDetails {
  /** The name of the backend that failed. */
  readonly backend?: string | undefined;
  /** The operation that failed. */
  readonly verb?: Verb | "open" | "close" | undefined;
  /** The resource involved, if any. */
  readonly ref?: ResourceRef | undefined;
  /**
   * The path of the invalid reference or manifest field, such as `namespace` or `metadata.name`.
   */
  readonly field?: string | undefined;
  /**
   * Whether the operation took effect. Default: `unknown` for `timeout`, `unavailable` and
   * `internal`; otherwise `none`.
   */
  readonly outcome?: Outcome | undefined;
  /**
   * Whether the same call may succeed later. Default: true for `unavailable`, `timeout` and
   * `locked`.
   */
  readonly retryable?: boolean | undefined;
  /** See {@link BackendError.timeLimit}. Default: that of `cause`. */
  readonly timeLimit?: "feedTimeoutMs" | "closeTimeoutMs" | undefined;
  /** The underlying error. */
  readonly cause?: unknown;
}

const retryableCodes: ReadonlySet<ErrorCode> = new Set(["unavailable", "timeout", "locked"]);

/** Codes whose outcome defaults to `unknown`, because the request may have reached the system. */
const unknownOutcomeCodes: ReadonlySet<ErrorCode> = new Set(["unavailable", "timeout", "internal"]);

/**
 * The error that a failed operation rejects with. Branch on `code`; the message is one line for
 * people. `instanceof` and {@link BackendError.is} both work across copies of this package.
 *
 * @example
 * try {
 *   await backend.get({ kind: "Pod", name: "nginx", namespace: "default" }, "yaml");
 * } catch (error) {
 *   if (!BackendError.is(error, "not_found")) throw error;
 * }
 */
export class BackendError extends Error {
  /** Always `BackendError`, also in subclasses. */
  override readonly name = "BackendError";
  /** The stable error code. */
  readonly code: ErrorCode;
  /** The message without its `[code]` prefix. */
  readonly reason: string;
  /** The name of the backend that failed. Undefined if the error did not come from a backend. */
  readonly backend: string | undefined;
  /** The operation that failed. */
  readonly verb: BackendErrorDetails["verb"];
  /** The resource involved, if any. */
  readonly ref: ResourceRef | undefined;
  /**
   * The path of the invalid reference or manifest field, such as `namespace` or `metadata.name`.
   */
  readonly field: string | undefined;
  /** Whether the failed operation took effect. */
  readonly outcome: Outcome;
  /** Whether the same call may succeed later. */
  readonly retryable: boolean;
  /**
   * The `createBackend` option whose time limit expired, if the SDK stopped waiting for a driver
   * that had reported no error. An overloaded machine can cause this.
   */
  readonly timeLimit?: BackendErrorDetails["timeLimit"];

  /**
   * Creates an error with the message `[code] reason`.
   *
   * @param reason One line. Line breaks are replaced by spaces.
   */
  constructor(code: ErrorCode, reason: string, details: BackendErrorDetails = {}) {
    const line = onOneLine(reason);
    super(`[${code}] ${line}`, "cause" in details ? { cause: details.cause } : undefined);
    this.code = code;
    this.reason = line;
    this.backend = details.backend;
    this.verb = details.verb;
    this.ref = details.ref;
    this.field = details.field;
    this.outcome = details.outcome ?? (unknownOutcomeCodes.has(code) ? "unknown" : "none");
    this.retryable = details.retryable ?? retryableCodes.has(code);
    this.timeLimit = details.timeLimit ?? timeLimitOf(details.cause);
  }

  /** Makes `instanceof BackendError` true for errors from another copy of this package. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    return inheritsFrom(value, this) || (this === BackendError && BackendError.is(value));
  }

  /** Checks the code of a BackendError. It is still a BackendError if the code differs. */
  static is(value: BackendError, code: ErrorCode | undefined): boolean;
  /** Checks whether a value is a BackendError, optionally with a given code. */
  static is(value: unknown, code?: ErrorCode): value is BackendError;
  static is(value: unknown, code?: ErrorCode): value is BackendError {
    return (
      isError(value) &&
      value.name === "BackendError" &&
      "code" in value &&
      "outcome" in value &&
      (code === undefined || value.code === code)
    );
  }

  /**
   * Converts any thrown value to a BackendError. A BackendError is copied with its missing details
   * filled in, and keeps its outcome. Anything else becomes `internal`, with the value as its
   * cause.
   */
  static from(value: unknown, details: BackendErrorDetails = {}): BackendError {
    if (!BackendError.is(value)) {
      const reason = isError(value) ? value.message : String(value);
      return new BackendError("internal", reason, { ...details, cause: value });
    }
    const filled = new BackendError(value.code, value.reason, {
      backend: value.backend ?? details.backend,
      verb: value.verb ?? details.verb,
      ref: value.ref ?? details.ref,
      field: value.field ?? details.field,
      outcome: value.outcome,
      retryable: value.retryable,
      timeLimit: value.timeLimit,
      ...("cause" in value ? { cause: value.cause } : {}),
    });
    if (value.stack !== undefined) filled.stack = value.stack;
    return filled;
  }
}

/** Reads `timeLimit` from an underlying error, so that it survives wrapping. */
function timeLimitOf(cause: unknown): BackendErrorDetails["timeLimit"] {
  if (!isError(cause) || !("timeLimit" in cause)) return undefined;
  const { timeLimit } = cause;
  return timeLimit === "feedTimeoutMs" || timeLimit === "closeTimeoutMs" ? timeLimit : undefined;
}

/** Joins lines with spaces. A single regex for breaks and surrounding spaces would backtrack. */
function onOneLine(text: string): string {
  const lines = text.split(/[\r\n]/);
  if (lines.length === 1) return text;
  const [first = "", ...rest] = lines;
  const last = rest.pop() ?? "";
  const between = rest.map((line) => line.trim()).filter((line) => line !== "");
  return [first.trimEnd(), ...between, last.trimStart()].join(" ");
}
