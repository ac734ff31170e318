/** The errors that clients receive. */

import { BackendError } from "@engenho/sdk";

/** gRPC's status codes, by the names that etcd's metrics use. */
export const statusCodes = {
  OK: 0,
  Canceled: 1,
  InvalidArgument: 3,
  NotFound: 5,
  PermissionDenied: 7,
  ResourceExhausted: 8,
  OutOfRange: 11,
  Unimplemented: 12,
  Internal: 13,
  Unavailable: 14,
} as const;

export type Status = keyof typeof statusCodes;

export class RpcError extends Error {
  readonly status: Status;

  constructor(status: Status, message: string, options?: ErrorOptions) {
    super(message, options);
    this.status = status;
  }
}

/** Go's client recognizes these by their status and exact text. */
const etcdErrors = {
  compacted: ["OutOfRange", "etcdserver: mvcc: required revision has been compacted"],
  futureRevision: ["OutOfRange", "etcdserver: mvcc: required revision is a future revision"],
  leaseTooLong: ["OutOfRange", "etcdserver: too large lease TTL"],
  noKey: ["InvalidArgument", "etcdserver: key is not provided"],
  noLease: ["NotFound", "etcdserver: requested lease not found"],
  noSpace: ["ResourceExhausted", "etcdserver: mvcc: database space exceeded"],
  stopped: ["Unavailable", "etcdserver: server stopped"],
  timedOut: ["Unavailable", "etcdserver: request timed out"],
  tooLarge: ["InvalidArgument", "etcdserver: request is too large"],
  tooManyOperations: ["InvalidArgument", "etcdserver: too many operations in txn request"],
  tooManyRequests: ["ResourceExhausted", "etcdserver: too many requests"],
} as const;

/** @param cause The store's error, which is logged. */
export function etcdError(name: keyof typeof etcdErrors, cause?: unknown): RpcError {
  const [status, message] = etcdErrors[name];
  return new RpcError(status, message, { cause });
}

export function unimplemented(what: string): RpcError {
  const message = `${what} is not supported: this server has only what Kubernetes uses of etcd`;
  return new RpcError("Unimplemented", message);
}

/** Converts the error of a store operation that had no effect. Anything else is a bug. */
export function toRpcError(error: unknown): RpcError {
  if (error instanceof RpcError) return error;
  if (!BackendError.is(error))
    return new RpcError("Internal", BackendError.from(error).reason, { cause: error });
  if (error.code === "too_large") return etcdError("tooLarge", error);
  if (error.code === "no_space") return etcdError("noSpace", error);
  const status = error.code === "permission_denied" ? "PermissionDenied" : "Unavailable";
  return new RpcError(status, error.message, { cause: error });
}
