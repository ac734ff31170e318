/** etcd's methods, independent of the transport. */

import type { Draft } from "@engenho/sdk/internal";
import { shellQuote } from "@engenho/sdk/internal";
import type { Bridge } from "../keyspace/handover.ts";
import { RangeIndex } from "../keyspace/range-index.ts";
import type { Engine } from "../storage/engine.ts";
import type { OutsideWrites } from "../storage/outside-writes.ts";
import { checkRange, decodeRequest } from "./check-request.ts";
import { answerRange, answerRangeDelete, answerTxn } from "./kv-calls.ts";
import {
  alarmActions,
  alarmMethod,
  compactMethod,
  defragmentMethod,
  deleteMethod,
  grantMethod,
  headerAt,
  type KeyValue,
  memberId,
  memberListMethod,
  type Method,
  noSpaceAlarm,
  type Operation,
  type OperationResponse,
  putMethod,
  rangeMethod,
  snapshotPath,
  statusMethod,
  txnMethod,
} from "./messages.ts";
import { listSlices, type Reply, replyOf } from "./replies.ts";
import { etcdError, RpcError, unimplemented } from "./rpc-error.ts";
import { WatchCall, type Watcher, type WatchTransport } from "./watch-call.ts";

export type UnaryHandler = (request: Uint8Array) => Reply | Promise<Reply>;

/** kube-apiserver serves consistent lists from its cache only with etcd 3.5.13 or later. */
export const etcdVersion = "3.6.0";

const noOperation: Operation = { range: undefined, put: undefined, delete: undefined };

export class Service {
  /** By path. */
  readonly unary: Map<string, UnaryHandler> = new Map();
  readonly #engine: Engine;
  readonly #outside: OutsideWrites;
  readonly #bridge: Bridge;
  readonly #maxHistoryBytes: number;
  readonly #calls = new Set<WatchCall>();
  readonly #watchers = new RangeIndex<Watcher>();
  /** The calls that have changes since the last delivery. */
  readonly #dueCalls = new Set<WatchCall>();
  #requestedCompaction = -1;
  #isDeliveryDue = false;

  constructor(
    engine: Engine,
    outside: OutsideWrites,
    bridge: Bridge,
    url: string,
    maxHistoryBytes: number,
  ) {
    this.#engine = engine;
    this.#outside = outside;
    this.#bridge = bridge;
    this.#maxHistoryBytes = maxHistoryBytes;
    engine.onPublish = (change) => this.#deliverSoon(change);
    const { keyspace, quota } = engine;

    this.#onWrite(txnMethod, (request) => answerTxn(engine, request));
    this.#onWrite(putMethod, async (put) => (await this.#alone({ put }))?.put ?? {});
    this.#onWrite(deleteMethod, async (request) => {
      if (request.rangeEnd !== "") return answerRangeDelete(engine, request);
      return (await this.#alone({ delete: request }))?.delete ?? {};
    });
    this.#whenCurrent(rangeMethod.path, (bytes) => {
      const request = decodeRequest(rangeMethod.request, bytes);
      checkRange(request);
      const isList = request.rangeEnd !== "" && !request.countOnly && request.limit !== 1;
      if (isList) return listSlices(() => answerRange(keyspace, request));
      return replyOf(rangeMethod.response, answerRange(keyspace, request));
    });
    this.#onRead(compactMethod, ({ revision }) => {
      this.#compact(revision);
      return { header: headerAt(keyspace.revision) };
    });
    this.#onRead(grantMethod, ({ id, ttl }) => {
      if (id !== 0) throw unimplemented("choosing a lease's id");
      return { header: headerAt(keyspace.revision), ...engine.leases.grant(ttl) };
    });
    this.#onRead(statusMethod, () => ({
      header: headerAt(keyspace.revision),
      version: etcdVersion,
      dbSize: quota.usedBytes,
      dbSizeInUse: quota.usedBytes,
      dbSizeQuota: Math.min(Math.floor(quota.maxBytes), Number.MAX_SAFE_INTEGER),
      errors: quota.hasAlarm ? [`memberID:${memberId} alarm:NOSPACE`] : [],
      leader: memberId,
    }));
    this.#onRead(alarmMethod, ({ action }) => {
      if (action === alarmActions.activate) throw unimplemented("raising an alarm");
      const alarms = quota.hasAlarm ? [noSpaceAlarm] : [];
      if (action === alarmActions.deactivate) quota.disarm();
      return { header: headerAt(keyspace.revision), alarms };
    });
    // The store holds no history, so there is no space to free.
    this.#onRead(defragmentMethod, () => ({ header: headerAt(keyspace.revision) }));
    this.unary.set(snapshotPath, () => {
      const address = url.startsWith("https:") ? `${url}?ca=FILE&cert=FILE&key=FILE` : url;
      const message = `this server has no etcd database to save: run engenho snapshot ${shellQuote(address)} backup.cbor`;
      throw new RpcError("Unimplemented", message);
    });
    this.#onRead(memberListMethod, () => ({
      header: headerAt(keyspace.revision),
      members: [{ id: memberId, name: "engenho", clientUrls: [url] }],
    }));
  }

  /** Starts a Watch call. Pass it to {@link endWatch} when its stream closes. */
  startWatch(transport: WatchTransport): WatchCall {
    const call = new WatchCall(this.#engine.keyspace, this.#bridge, transport, this.#watchers);
    this.#calls.add(call);
    return call;
  }

  endWatch(call: WatchCall): void {
    this.#calls.delete(call);
    call.close();
  }

  notifyProgress(): void {
    for (const call of this.#calls) call.notifyProgress();
  }

  /** The engine confirms the owner as part of a write. */
  #onWrite<Request, Response>(
    { path, request, response }: Method<Request, Response>,
    answer: (request: Request) => Promise<Draft<Response>>,
  ): void {
    this.unary.set(path, async (bytes) => {
      if (this.#engine.hasLostWrites) await this.#outside.catchUp();
      // A restored handover must not outlive a write. On a shared store it stops this face.
      if (this.#outside.wasReset && !this.#engine.isShared) await this.#engine.repairState();
      return replyOf(response, await answer(decodeRequest(request, bytes)));
    });
  }

  #onRead<Request, Response>(
    { path, request, response }: Method<Request, Response>,
    answer: (request: Request) => Draft<Response>,
  ): void {
    this.#whenCurrent(path, (bytes) => replyOf(response, answer(decodeRequest(request, bytes))));
  }

  /** Reads answer from memory, which is out of date after a takeover or a rollback. */
  #whenCurrent(path: string, handle: (request: Uint8Array) => Reply): void {
    const confirmFirst = async (bytes: Uint8Array): Promise<Reply> => {
      await this.#engine.confirmOwner();
      while (this.#engine.hasLostWrites) await this.#outside.catchUp();
      return handle(bytes);
    };
    this.unary.set(path, this.#engine.isShared ? confirmFirst : handle);
  }

  async #alone(operation: Partial<Operation>): Promise<Draft<OperationResponse> | undefined> {
    const success = [{ ...noOperation, ...operation }];
    return (await answerTxn(this.#engine, { compare: [], success, failure: [] })).responses?.[0];
  }

  /**
   * A restart or the memory limit may have compacted further. The caller then has what it asked
   * for.
   */
  #compact(revision: number): void {
    const { keyspace } = this.#engine;
    if (revision <= this.#requestedCompaction) throw etcdError("compacted");
    if (revision > keyspace.revision) throw etcdError("futureRevision");
    this.#requestedCompaction = revision;
    this.#deliver();
    keyspace.compact(revision);
  }

  /** Waits one turn of the event loop, so that writes that finish together share a response. */
  #deliverSoon({ key, modRevision }: KeyValue): void {
    for (const watcher of this.#watchers.containing(key)) {
      watcher.call.changed(watcher, modRevision);
      this.#dueCalls.add(watcher.call);
    }
    if (this.#isDeliveryDue) return;
    this.#isDeliveryDue = true;
    setImmediate(() => {
      this.#isDeliveryDue = false;
      this.#deliver();
      this.#engine.keyspace.limitHistory(this.#maxHistoryBytes);
    });
  }

  #deliver(): void {
    for (const call of this.#dueCalls) call.deliver();
    this.#dueCalls.clear();
  }
}
