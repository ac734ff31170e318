/** Helpers for etcd's responses and errors. */

import { BackendError, type Position } from "@engenho/sdk";
import { etcdError } from "./etcd/etcd-error.ts";

/** The cluster revision in a response header. */
export function revisionIn({
  header,
}: {
  readonly header: { readonly revision: bigint } | undefined;
}): Position {
  if (header === undefined) throw new BackendError("internal", "etcd's response has no header");
  return header.revision;
}

/** Converts a gRPC rejection to a `BackendError`. */
export async function translated<T>(answer: Promise<T>): Promise<T> {
  try {
    return await answer;
  } catch (error) {
    throw etcdError(error);
  }
}

/**
 * Converts a rejection to a `BackendError` with outcome `none`, for calls that cannot change
 * visible state.
 */
export async function withoutEffect<T>(answer: Promise<T>): Promise<T> {
  try {
    return await answer;
  } catch (cause) {
    const { code, reason, retryable } = BackendError.from(etcdError(cause));
    throw new BackendError(code, reason, { outcome: "none", retryable, cause });
  }
}
