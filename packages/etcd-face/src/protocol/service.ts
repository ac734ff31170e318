/** etcd's methods, independent of the transport. */

import type { Draft } from "@engenho/sdk/internal";
import type { Engine } from "../storage/engine.ts";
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
  memberId,
  memberListMethod,
  type Method,
  type Operation,
  type OperationResponse,
  putMethod,
  rangeMethod,
  snapshotPath,
  statusMethod,
  txnMethod,
} from "./messages.ts";
import { etcdError, RpcError, unimplemented } from "./rpc-error.ts";
import { type Send, WatchCall, type WatcherCount } from "./watch-call.ts";

/** The bytes before each gRPC message: a flag for compression, and the length. */
export const framePrefixBytes = 5;

/**
 * Answers a request. The first {@link framePrefixBytes} of the response are left for the transport.
 */
export type UnaryHandler = (request: Uint8Array) => Buffer | Promise<Buffer>;

/** kube-apiserver serves consistent lists from its cache only with etcd 3.5.13 or later. */
export const etcdVersion = "3.6.0";

const noOperation: Operation = { range: undefined, put: undefined, delete: undefined };

export class Service {
  /** By path. */
  readonly unary: Map<string, UnaryHandler> = new Map();
  readonly #engine: Engine;
  readonly #maxHistoryBytes: number;
  readonly #calls = new Set<WatchCall>();
  readonly #watchers: WatcherCount = { value: 0 };
  #requestedCompaction = -1;
  #isDeliveryDue = false;

  constructor(engine: Engine, url: string, maxHistoryBytes: number) {
    this.#engine = engine;
    this.#maxHistoryBytes = maxHistoryBytes;
    engine.onPublish = () => this.#deliverSoon();
    const { keyspace } = engine;

    this.#onWrite(txnMethod, (request) => answerTxn(engine, request));
    this.#onWrite(putMethod, async (put) => (await this.#alone({ put }))?.put ?? {});
    this.#onWrite(deleteMethod, async (request) => {
      if (request.rangeEnd !== "") return answerRangeDelete(engine, request);
      return (await this.#alone({ delete: request }))?.delete ?? {};
    });
    this.#onRead(rangeMethod, (request) => {
      checkRange(request);
      return answerRange(keyspace, request);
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
      dbSize: keyspace.bytes,
      dbSizeInUse: keyspace.bytes,
      leader: memberId,
    }));
    this.#onRead(alarmMethod, ({ action }) => {
      if (action === alarmActions.activate) throw unimplemented("raising an alarm");
      return { header: headerAt(keyspace.revision) };
    });
    // The store holds no history, so there is no space to free.
    this.#onRead(defragmentMethod, () => ({ header: headerAt(keyspace.revision) }));
    this.unary.set(snapshotPath, () => {
      const address = url.startsWith("https:") ? `'${url}?ca=FILE&cert=FILE&key=FILE'` : url;
      const message = `this server has no etcd database to save: run engenho snapshot ${address} backup.cbor`;
      throw new RpcError("Unimplemented", message);
    });
    this.#onRead(memberListMethod, () => ({
      header: headerAt(keyspace.revision),
      members: [{ id: memberId, name: "engenho", clientUrls: [url] }],
    }));
  }

  /** Starts a Watch call. Pass it to {@link endWatch} when its stream closes. */
  startWatch(send: Send): WatchCall {
    const call = new WatchCall(this.#engine.keyspace, send, this.#watchers);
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
    this.unary.set(path, async (bytes) =>
      response.encode(await answer(decodeRequest(request, bytes)), framePrefixBytes),
    );
  }

  /** These answer from memory, which is current only while no other face has taken over. */
  #onRead<Request, Response>(
    { path, request, response }: Method<Request, Response>,
    answer: (request: Request) => Draft<Response>,
  ): void {
    const handle = (bytes: Uint8Array): Buffer =>
      response.encode(answer(decodeRequest(request, bytes)), framePrefixBytes);
    const confirmFirst = async (bytes: Uint8Array): Promise<Buffer> => {
      await this.#engine.confirmOwner();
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
  #deliverSoon(): void {
    if (this.#isDeliveryDue) return;
    this.#isDeliveryDue = true;
    setImmediate(() => {
      this.#isDeliveryDue = false;
      this.#deliver();
      this.#engine.keyspace.limitHistory(this.#maxHistoryBytes);
    });
  }

  #deliver(): void {
    for (const call of this.#calls) call.deliver();
  }
}
