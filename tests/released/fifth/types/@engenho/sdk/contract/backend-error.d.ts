/** The error class that every backend throws. */
import type { Verb } from "./capabilities.ts";
import type { ResourceRef } from "./resource.ts";
/** The standard error codes. A package may add its own; treat an unknown code like `internal`. */
export declare const errorCodes: readonly ["unsupported", "unsupported_format", "invalid_manifest", "invalid_reference", "not_found", "conflict", "too_large", "no_space", "corrupt", "locked", "unavailable", "timeout", "aborted", "permission_denied", "closed", "internal"];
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
export declare class BackendError extends Error {
    /** Always `BackendError`, also in subclasses. */
    readonly name = "BackendError";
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
    constructor(code: ErrorCode, reason: string, details?: BackendErrorDetails);
    /** Makes `instanceof BackendError` true for errors from another copy of this package. */
    static [Symbol.hasInstance](value: unknown): boolean;
    /** Checks whether a value is a BackendError, optionally with a given code. */
    static is(value: unknown, code?: ErrorCode): value is BackendError;
    /**
     * Converts any thrown value to a BackendError. A BackendError is copied with its missing details
     * filled in, and keeps its outcome. Anything else becomes `internal`, with the value as its
     * cause.
     */
    static from(value: unknown, details?: BackendErrorDetails): BackendError;
}
//# sourceMappingURL=backend-error.d.ts.map