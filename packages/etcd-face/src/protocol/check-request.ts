/** Decodes requests, and refuses those that the face cannot answer exactly as etcd would. */

import { BackendError } from "@engenho/sdk";
import type { Message } from "@engenho/sdk/internal";
import {
  compareResults,
  compareTargets,
  type Operation,
  type RangeRequest,
  type TxnRequest,
} from "./messages.ts";
import { etcdError, RpcError, unimplemented } from "./rpc-error.ts";

/** Kubernetes' longest keys have about 800 bytes. */
export const maxKeyBytes = 4_096;

const ascending = 1;

/** @throws RpcError */
export function decodeRequest<T>(type: Message<T>, bytes: Uint8Array): T {
  try {
    return type.decode(bytes);
  } catch (error) {
    if (BackendError.is(error, "too_large")) throw etcdError("tooManyOperations");
    throw BackendError.is(error) ? new RpcError("InvalidArgument", error.reason) : error;
  }
}

/** @throws RpcError */
export function checkRange(range: RangeRequest): void {
  checkKey(range.key);
  if (range.sortTarget !== 0 || (range.sortOrder !== 0 && range.sortOrder !== ascending))
    throw unimplemented("any order but ascending keys");
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = range;
  if (minModRevision || maxModRevision || minCreateRevision || maxCreateRevision)
    throw unimplemented("a filter on revisions");
}

/**
 * Returns the one key that a transaction names, or undefined if it is empty. A store changes one
 * resource at a time, so it could not make a transaction on several keys atomic.
 *
 * @throws RpcError
 */
export function keyOfTxn({ compare, success, failure }: TxnRequest): string | undefined {
  const keys: string[] = [];
  for (const { key, rangeEnd, result, target } of compare) {
    if (rangeEnd !== "") throw unimplemented("a comparison of several keys");
    if (result < 0 || result > compareResults.notEqual)
      throw unimplemented(`the comparison ${result}`);
    if (target < 0 || target > compareTargets.lease)
      throw unimplemented(`the comparison target ${target}`);
    keys.push(key);
  }
  for (const operation of success) keys.push(keyOfOperation(operation));
  for (const operation of failure) keys.push(keyOfOperation(operation));
  for (const key of keys) checkKey(key);
  if (keys.some((key) => key !== keys[0])) throw unimplemented("a transaction on several keys");
  if (success.length > 1 || failure.length > 1)
    throw unimplemented("a transaction with several operations");
  return keys[0];
}

function keyOfOperation({ range, put, delete: deletion }: Operation): string {
  if ([range, put, deletion].filter((part) => part !== undefined).length > 1)
    throw new RpcError("InvalidArgument", "an operation has more than one request");
  if (put !== undefined) {
    if (put.ignoreValue || put.ignoreLease)
      throw unimplemented("a put that keeps the value or the lease");
    return put.key;
  }
  if (deletion !== undefined) {
    if (deletion.rangeEnd !== "") throw unimplemented("a transaction on several keys");
    return deletion.key;
  }
  if (range === undefined) throw unimplemented("a nested transaction");
  if (range.rangeEnd !== "") throw unimplemented("a transaction on several keys");
  checkRange(range);
  return range.key;
}

export function checkKey(key: string): void {
  if (key === "") throw etcdError("noKey");
  if (key.length > maxKeyBytes) throw etcdError("tooLarge");
}
