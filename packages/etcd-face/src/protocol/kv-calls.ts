/** Answers Range and Txn. Put and DeleteRange are a transaction for each key. */

import type { Draft } from "@engenho/sdk/internal";
import type { Keyspace } from "../keyspace/keyspace.ts";
import { type Engine, OutdatedError } from "../storage/engine.ts";
import { compactionKey } from "../storage/layout.ts";
import { checkKey, keyOfTxn } from "./check-request.ts";
import {
  type Compare,
  compareResults,
  compareTargets,
  type DeleteRequest,
  type DeleteResponse,
  headerAt,
  type KeyValue,
  noBytes,
  type OperationResponse,
  type RangeRequest,
  type RangeResponse,
  type TxnRequest,
  type TxnResponse,
} from "./messages.ts";
import { etcdError, RpcError } from "./rpc-error.ts";

/** How often a transaction is evaluated if other programs keep changing its key. */
const maxAttempts = 3;

/** Few enough to leave the store to other clients. */
const deletesAtOnce = 64;

const absent: KeyValue = {
  key: "",
  createRevision: 0,
  modRevision: 0,
  version: 0,
  value: noBytes,
  lease: 0,
};

/** @throws RpcError */
export function answerRange(keyspace: Keyspace, request: RangeRequest): Draft<RangeResponse> {
  const { found, count } = keyspace.range(request);
  return {
    header: headerAt(keyspace.revision),
    kvs: request.keysOnly ? found.map((one) => ({ ...one, value: noBytes })) : found,
    more: !request.countOnly && count > found.length,
    count,
  };
}

/** @throws RpcError */
export function answerTxn(engine: Engine, request: TxnRequest): Promise<Draft<TxnResponse>> {
  const key = keyOfTxn(request) ?? "";
  return engine.withKey(key, async () => {
    for (let attempt = 1; ; attempt++) {
      try {
        return await evaluate(engine, key, request);
      } catch (error) {
        if (!(error instanceof OutdatedError) || attempt === maxAttempts) throw error;
      }
    }
  });
}

/**
 * Deletes the keys that are in the range now. Unlike in etcd, each has its own revision, and a
 * failure leaves some of them.
 *
 * @throws RpcError
 */
export async function answerRangeDelete(
  engine: Engine,
  request: DeleteRequest,
): Promise<Draft<DeleteResponse>> {
  checkKey(request.key);
  await engine.confirmOwner();
  const { keyspace } = engine;
  const { found } = keyspace.range({ ...request, limit: 0, revision: 0, countOnly: false });
  const deleteOne = async ({ key }: KeyValue): Promise<readonly Draft<KeyValue>[]> => {
    const deletion = { key, rangeEnd: "", prevKv: true };
    const success = [{ range: undefined, put: undefined, delete: deletion }];
    const { responses } = await answerTxn(engine, { compare: [], success, failure: [] });
    return responses?.[0]?.delete?.prevKvs ?? [];
  };
  const deleted: Draft<KeyValue>[] = [];
  for (let start = 0; start < found.length; start += deletesAtOnce) {
    const batch = found.slice(start, start + deletesAtOnce);
    deleted.push(...(await Promise.all(batch.map(deleteOne))).flat());
  }
  const prevKvs = request.prevKv ? deleted : [];
  return { header: headerAt(keyspace.revision), deleted: deleted.length, prevKvs };
}

async function evaluate(
  engine: Engine,
  key: string,
  { compare, success, failure }: TxnRequest,
): Promise<Draft<TxnResponse>> {
  const { keyspace } = engine;
  const before = keyspace.get(key);
  const succeeded = compare.every((one) => holds(one, before));
  const [operation] = succeeded ? success : failure;
  if (operation?.put !== undefined) {
    const { put } = operation;
    if (put.lease !== 0 && !engine.leases.isValid(put.lease)) throw etcdError("noLease");
    const header = headerAt(await engine.write(key, put));
    const prevKv = put.prevKv ? before : undefined;
    return { header, succeeded, responses: [{ put: { header, prevKv } }] };
  }
  if (operation?.delete !== undefined && before !== undefined) {
    const header = headerAt(await engine.write(key, undefined));
    const prevKvs = operation.delete.prevKv ? [before] : [];
    return { header, succeeded, responses: [{ delete: { header, deleted: 1, prevKvs } }] };
  }
  await engine.confirmOwner();
  // It cannot wait here, because the repair needs this key's lock.
  if (engine.hasLostWrites)
    throw new RpcError(
      "Unavailable",
      "the store was rolled back, and the face is catching up: try again",
    );
  const header = headerAt(keyspace.revision);
  if (operation === undefined) return { header, succeeded };
  const response: Draft<OperationResponse> =
    operation.range === undefined
      ? { delete: { header } }
      : { range: rangeInTxn(keyspace, operation.range) };
  return { header, succeeded, responses: [response] };
}

/**
 * kube-apiserver's compactor indexes this result without a check. It would panic once its key has
 * gone with a restore, or with a restart of a store in memory.
 */
function rangeInTxn(keyspace: Keyspace, request: RangeRequest): Draft<RangeResponse> {
  const response = answerRange(keyspace, request);
  if (request.key !== compactionKey || response.count !== 0) return response;
  return { ...response, kvs: [{ key: compactionKey, value: Buffer.from("0") }], count: 1 };
}

function holds(compare: Compare, current: KeyValue | undefined): boolean {
  if (compare.target === compareTargets.value && current === undefined) return false;
  const order = orderOf(current ?? absent, compare);
  if (compare.result === compareResults.equal) return order === 0;
  if (compare.result === compareResults.greater) return order > 0;
  return compare.result === compareResults.less ? order < 0 : order !== 0;
}

function orderOf(current: KeyValue, compare: Compare): number {
  switch (compare.target) {
    case compareTargets.version:
      return current.version - compare.version;
    case compareTargets.create:
      return current.createRevision - compare.createRevision;
    case compareTargets.mod:
      return current.modRevision - compare.modRevision;
    case compareTargets.value:
      return Buffer.compare(current.value, compare.value);
    default:
      return current.lease - compare.lease;
  }
}
