/**
 * The messages that the face reads and writes. Field numbers and meanings are those of etcd's
 * `api/etcdserverpb/rpc.proto` and `api/mvccpb/kv.proto`. Keys are strings with one character for
 * each byte, so `<` compares them in byte order.
 */

import { type Message, protobuf } from "@engenho/sdk/internal";

const { binaryText, bool, bytesView, integer, text } = protobuf;
const { field, message, nested, repeated, repeatedText } = protobuf;

/** An absent value. The codec omits it. */
export const noBytes: Uint8Array = new Uint8Array();

/** etcd's default for `--max-txn-ops`. */
const maxOperations = 128;

export interface Header {
  readonly clusterId: number;
  readonly memberId: number;
  readonly revision: number;
  readonly raftTerm: number;
}
const header: Message<Header> = message({
  clusterId: field(1, integer, 0),
  memberId: field(2, integer, 0),
  revision: field(3, integer, 0),
  raftTerm: field(4, integer, 0),
});

/** The id of the only member. */
export const memberId = 1;

export function headerAt(revision: number): Header {
  return { clusterId: 1, memberId, revision, raftTerm: 1 };
}

/** One version of a key. A deletion has only `key` and `modRevision`. */
export interface KeyValue {
  readonly key: string;
  readonly createRevision: number;
  readonly modRevision: number;
  /** The number of puts since the key was created, or 0 for a deletion. */
  readonly version: number;
  readonly value: Uint8Array;
  readonly lease: number;
}
export const keyValue: Message<KeyValue> = message({
  key: field(1, binaryText, ""),
  createRevision: field(2, integer, 0),
  modRevision: field(3, integer, 0),
  version: field(4, integer, 0),
  value: field(5, bytesView, noBytes),
  lease: field(6, integer, 0),
});

export interface RangeRequest {
  readonly key: string;
  /** Exclusive. Empty means the single key, and NUL means no upper bound. */
  readonly rangeEnd: string;
  readonly limit: number;
  readonly revision: number;
  readonly sortOrder: number;
  readonly sortTarget: number;
  readonly keysOnly: boolean;
  readonly countOnly: boolean;
  readonly minModRevision: number;
  readonly maxModRevision: number;
  readonly minCreateRevision: number;
  readonly maxCreateRevision: number;
}
const rangeRequest: Message<RangeRequest> = message({
  key: field(1, binaryText, ""),
  rangeEnd: field(2, binaryText, ""),
  limit: field(3, integer, 0),
  revision: field(4, integer, 0),
  sortOrder: field(5, integer, 0),
  sortTarget: field(6, integer, 0),
  keysOnly: field(8, bool, false),
  countOnly: field(9, bool, false),
  minModRevision: field(10, integer, 0),
  maxModRevision: field(11, integer, 0),
  minCreateRevision: field(12, integer, 0),
  maxCreateRevision: field(13, integer, 0),
});

export interface RangeResponse {
  readonly header: Header | undefined;
  readonly kvs: readonly KeyValue[];
  readonly more: boolean;
  /** The number of keys in the whole interval, whatever the limit. */
  readonly count: number;
}
const rangeResponse: Message<RangeResponse> = message({
  header: nested(1, header),
  kvs: repeated(2, keyValue),
  more: field(3, bool, false),
  count: field(4, integer, 0),
});

export interface PutRequest {
  readonly key: string;
  readonly value: Uint8Array;
  readonly lease: number;
  readonly prevKv: boolean;
  readonly ignoreValue: boolean;
  readonly ignoreLease: boolean;
}
const putRequest: Message<PutRequest> = message({
  key: field(1, binaryText, ""),
  value: field(2, bytesView, noBytes),
  lease: field(3, integer, 0),
  prevKv: field(4, bool, false),
  ignoreValue: field(5, bool, false),
  ignoreLease: field(6, bool, false),
});

export interface PutResponse {
  readonly header: Header | undefined;
  readonly prevKv: KeyValue | undefined;
}
const putResponse: Message<PutResponse> = message({
  header: nested(1, header),
  prevKv: nested(2, keyValue),
});

export interface DeleteRequest {
  readonly key: string;
  readonly rangeEnd: string;
  readonly prevKv: boolean;
}
const deleteRequest: Message<DeleteRequest> = message({
  key: field(1, binaryText, ""),
  rangeEnd: field(2, binaryText, ""),
  prevKv: field(3, bool, false),
});

export interface DeleteResponse {
  readonly header: Header | undefined;
  readonly deleted: number;
  readonly prevKvs: readonly KeyValue[];
}
const deleteResponse: Message<DeleteResponse> = message({
  header: nested(1, header),
  deleted: field(2, integer, 0),
  prevKvs: repeated(3, keyValue),
});

export const compareResults = { equal: 0, greater: 1, less: 2, notEqual: 3 } as const;
export const compareTargets = { version: 0, create: 1, mod: 2, value: 3, lease: 4 } as const;

export interface Compare extends KeyValue {
  readonly result: number;
  readonly target: number;
  readonly rangeEnd: string;
}
const compare: Message<Compare> = message({
  result: field(1, integer, 0),
  target: field(2, integer, 0),
  key: field(3, binaryText, ""),
  version: field(4, integer, 0),
  createRevision: field(5, integer, 0),
  modRevision: field(6, integer, 0),
  value: field(7, bytesView, noBytes),
  lease: field(8, integer, 0),
  rangeEnd: field(64, binaryText, ""),
});

/** At most one field is set. A nested transaction is an unknown field, so it sets none. */
export interface Operation {
  readonly range: RangeRequest | undefined;
  readonly put: PutRequest | undefined;
  readonly delete: DeleteRequest | undefined;
}
const operation: Message<Operation> = message({
  range: nested(1, rangeRequest),
  put: nested(2, putRequest),
  delete: nested(3, deleteRequest),
});

export interface OperationResponse {
  readonly range: RangeResponse | undefined;
  readonly put: PutResponse | undefined;
  readonly delete: DeleteResponse | undefined;
}
const operationResponse: Message<OperationResponse> = message({
  range: nested(1, rangeResponse),
  put: nested(2, putResponse),
  delete: nested(3, deleteResponse),
});

export interface TxnRequest {
  readonly compare: readonly Compare[];
  readonly success: readonly Operation[];
  readonly failure: readonly Operation[];
}
const txnRequest: Message<TxnRequest> = message({
  compare: repeated(1, compare, maxOperations),
  success: repeated(2, operation, maxOperations),
  failure: repeated(3, operation, maxOperations),
});

export interface TxnResponse {
  readonly header: Header | undefined;
  readonly succeeded: boolean;
  readonly responses: readonly OperationResponse[];
}
const txnResponse: Message<TxnResponse> = message({
  header: nested(1, header),
  succeeded: field(2, bool, false),
  responses: repeated(3, operationResponse),
});

export const watchFilters = { noPut: 0, noDelete: 1 } as const;

export interface WatchCreateRequest {
  readonly key: string;
  readonly rangeEnd: string;
  readonly startRevision: number;
  readonly progressNotify: boolean;
  /** A packed list of {@link watchFilters}, each of which takes one byte. */
  readonly filters: Uint8Array;
  readonly prevKv: boolean;
  readonly watchId: number;
}
const watchCreateRequest: Message<WatchCreateRequest> = message({
  key: field(1, binaryText, ""),
  rangeEnd: field(2, binaryText, ""),
  startRevision: field(3, integer, 0),
  progressNotify: field(4, bool, false),
  filters: field(5, bytesView, noBytes),
  prevKv: field(6, bool, false),
  watchId: field(7, integer, 0),
});

export interface WatchRequest {
  readonly create: WatchCreateRequest | undefined;
  readonly cancel: { readonly watchId: number } | undefined;
  readonly progress: object | undefined;
}
const watchRequest: Message<WatchRequest> = message({
  create: nested(1, watchCreateRequest),
  cancel: nested(2, message({ watchId: field(1, integer, 0) })),
  progress: nested<object>(3, message({})),
});

export const eventTypes = { put: 0, delete: 1 } as const;

export interface WatchEvent {
  readonly type: number;
  readonly kv: KeyValue | undefined;
  readonly prevKv: KeyValue | undefined;
}
const watchEvent: Message<WatchEvent> = message({
  type: field(1, integer, 0),
  kv: nested(2, keyValue),
  prevKv: nested(3, keyValue),
});

export interface WatchResponse {
  readonly header: Header | undefined;
  readonly watchId: number;
  readonly created: boolean;
  readonly canceled: boolean;
  readonly compactRevision: number;
  readonly cancelReason: string;
  readonly events: readonly WatchEvent[];
}
const watchResponse: Message<WatchResponse> = message({
  header: nested(1, header),
  watchId: field(2, integer, 0),
  created: field(3, bool, false),
  canceled: field(4, bool, false),
  compactRevision: field(5, integer, 0),
  cancelReason: field(6, text, ""),
  events: repeated(11, watchEvent),
});

export interface Lease {
  readonly id: number;
  /** In seconds. */
  readonly ttl: number;
}

export interface StatusResponse {
  readonly header: Header | undefined;
  readonly version: string;
  readonly dbSize: number;
  readonly leader: number;
  readonly errors: readonly string[];
  readonly dbSizeInUse: number;
  readonly dbSizeQuota: number;
}

interface Alarm {
  readonly memberId: number;
  readonly type: number;
}
const alarm: Message<Alarm> = message({
  memberId: field(1, integer, 0),
  type: field(2, integer, 0),
});
export const noSpaceAlarm: Alarm = { memberId, type: 1 };

interface Member {
  readonly id: number;
  readonly name: string;
  readonly clientUrls: readonly string[];
}
const member: Message<Member> = message({
  id: field(1, integer, 0),
  name: field(2, text, ""),
  clientUrls: repeatedText(4),
});

interface WithHeader {
  readonly header: Header | undefined;
}

/** A gRPC method. */
export interface Method<Request, Response> {
  readonly path: string;
  readonly request: Message<Request>;
  readonly response: Message<Response>;
}

export const rangeMethod: Method<RangeRequest, RangeResponse> = {
  path: "/etcdserverpb.KV/Range",
  request: rangeRequest,
  response: rangeResponse,
};
export const putMethod: Method<PutRequest, PutResponse> = {
  path: "/etcdserverpb.KV/Put",
  request: putRequest,
  response: putResponse,
};
export const deleteMethod: Method<DeleteRequest, DeleteResponse> = {
  path: "/etcdserverpb.KV/DeleteRange",
  request: deleteRequest,
  response: deleteResponse,
};
export const txnMethod: Method<TxnRequest, TxnResponse> = {
  path: "/etcdserverpb.KV/Txn",
  request: txnRequest,
  response: txnResponse,
};
export const compactMethod: Method<{ readonly revision: number }, WithHeader> = {
  path: "/etcdserverpb.KV/Compact",
  request: message({ revision: field(1, integer, 0) }),
  response: message({ header: nested(1, header) }),
};
export const watchMethod: Method<WatchRequest, WatchResponse> = {
  path: "/etcdserverpb.Watch/Watch",
  request: watchRequest,
  response: watchResponse,
};
export const grantMethod: Method<Lease, Lease & WithHeader> = {
  path: "/etcdserverpb.Lease/LeaseGrant",
  request: message({ ttl: field(1, integer, 0), id: field(2, integer, 0) }),
  response: message({
    header: nested(1, header),
    id: field(2, integer, 0),
    ttl: field(3, integer, 0),
  }),
};
export const statusMethod: Method<object, StatusResponse> = {
  path: "/etcdserverpb.Maintenance/Status",
  request: message({}),
  response: message({
    header: nested(1, header),
    version: field(2, text, ""),
    dbSize: field(3, integer, 0),
    leader: field(4, integer, 0),
    errors: repeatedText(8),
    dbSizeInUse: field(9, integer, 0),
    dbSizeQuota: field(12, integer, 0),
  }),
};
export const alarmMethod: Method<
  { readonly action: number },
  WithHeader & { readonly alarms: readonly Alarm[] }
> = {
  path: "/etcdserverpb.Maintenance/Alarm",
  request: message({ action: field(1, integer, 0) }),
  response: message({ header: nested(1, header), alarms: repeated(2, alarm) }),
};
export const alarmActions = { get: 0, activate: 1, deactivate: 2 } as const;
export const defragmentMethod: Method<object, WithHeader> = {
  path: "/etcdserverpb.Maintenance/Defragment",
  request: message({}),
  response: message({ header: nested(1, header) }),
};
export const snapshotPath = "/etcdserverpb.Maintenance/Snapshot";
export const memberListMethod: Method<
  object,
  WithHeader & { readonly members: readonly Member[] }
> = {
  path: "/etcdserverpb.Cluster/MemberList",
  request: message({}),
  response: message({ header: nested(1, header), members: repeated(2, member) }),
};
