/**
 * The subset of etcd's messages that this backend uses. Field numbers and meanings are those of
 * etcd's `api/etcdserverpb/rpc.proto` and `api/mvccpb/kv.proto` (3.4 to 3.6).
 */

import { type Message, protobuf } from "@engenho/sdk/internal";

const { bool, bytes, bytesInPieces, int64, integer, text } = protobuf;
const { field, message, nested, repeated, repeatedText } = protobuf;

const none: Uint8Array = new Uint8Array();

/** The header of every response: the cluster, the responding member and the current revision. */
interface Header {
  readonly clusterId: bigint;
  readonly memberId: bigint;
  readonly revision: bigint;
}
const header: Message<Header> = message({
  clusterId: field(1, int64, 0n),
  memberId: field(2, int64, 0n),
  revision: field(3, int64, 0n),
});

/** A key with its value and revisions. */
export interface KeyValue {
  readonly key: Uint8Array;
  readonly createRevision: bigint;
  readonly modRevision: bigint;
  readonly value: Uint8Array;
}
const keyValue: Message<KeyValue> = message({
  key: field(1, bytes, none),
  createRevision: field(2, int64, 0n),
  modRevision: field(3, int64, 0n),
  value: field(5, bytes, none),
});

/** The keys in `[key, rangeEnd)`, or the single key if `rangeEnd` is empty. */
interface KeyRange {
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
}
const keyRange = { key: field(1, bytes, none), rangeEnd: field(2, bytes, none) };

interface RangeRequest extends KeyRange {
  /** 0 means no limit. */
  readonly limit: bigint;
  /** 0 means the latest revision. */
  readonly revision: bigint;
  readonly keysOnly: boolean;
  readonly countOnly: boolean;
}
const rangeRequest: Message<RangeRequest> = message({
  ...keyRange,
  limit: field(3, int64, 0n),
  revision: field(4, int64, 0n),
  keysOnly: field(8, bool, false),
  countOnly: field(9, bool, false),
});

interface RangeResponse {
  readonly header: Header | undefined;
  readonly kvs: readonly KeyValue[];
  /** Whether `limit` cut the result short. */
  readonly more: boolean;
}
const rangeResponse: Message<RangeResponse> = message({
  header: nested(1, header),
  kvs: repeated(2, keyValue),
  more: field(3, bool, false),
});

interface PutRequest {
  readonly key: Uint8Array;
  readonly value: readonly Uint8Array[];
}
const putRequest: Message<PutRequest> = message({
  key: field(1, bytes, none),
  value: field(2, bytesInPieces, []),
});
const deleteRangeRequest: Message<KeyRange> = message(keyRange);

/** What a condition tests. The operator is always equality, the default, so it is not encoded. */
export const compareTarget = { created: 1, modified: 2, value: 3 } as const;

/** A condition on a key's create revision (0 if the key does not exist), mod revision or value. */
export interface Compare {
  readonly target: number;
  readonly key: Uint8Array;
  readonly createRevision: bigint;
  readonly modRevision: bigint;
  readonly value: Uint8Array;
}
const compare: Message<Compare> = message({
  target: field(2, integer, 0),
  key: field(3, bytes, none),
  createRevision: field(5, int64, 0n),
  modRevision: field(6, int64, 0n),
  value: field(7, bytes, none),
});

/** One operation. Exactly one field is set. */
export interface RequestOperation {
  readonly put: PutRequest | undefined;
  readonly deleteRange: KeyRange | undefined;
}
const requestOperation: Message<RequestOperation> = message({
  put: nested(2, putRequest),
  deleteRange: nested(3, deleteRangeRequest),
});

/** A transaction: operations that run if all conditions hold. */
export interface TxnRequest {
  readonly compare: readonly Compare[];
  readonly success: readonly RequestOperation[];
}
const txnRequest: Message<TxnRequest> = message({
  compare: repeated(1, compare),
  success: repeated(2, requestOperation),
});

/**
 * The result of a transaction. Per-operation responses are not decoded, because we only send
 * writes.
 */
export interface TxnResponse {
  readonly header: Header | undefined;
  /** Whether the conditions held. */
  readonly succeeded: boolean;
}
const txnResponse: Message<TxnResponse> = message({
  header: nested(1, header),
  succeeded: field(2, bool, false),
});

/** A transaction that contains nested transactions, each with its own conditions. */
interface GroupRequest {
  readonly success: readonly { readonly txn: TxnRequest | undefined }[];
  readonly failure: readonly RequestOperation[];
}
const groupRequest: Message<GroupRequest> = message({
  success: repeated(2, message({ txn: nested(4, txnRequest) })),
  failure: repeated(3, requestOperation),
});

interface GroupResponse {
  readonly header: Header | undefined;
  readonly responses: readonly { readonly txn: TxnResponse | undefined }[];
}
const groupResponse: Message<GroupResponse> = message({
  header: nested(1, header),
  responses: repeated(3, message({ txn: nested(4, txnResponse) })),
});

interface WatchCreateRequest extends KeyRange {
  readonly startRevision: bigint;
}
const watchCreateRequest: Message<WatchCreateRequest> = message({
  ...keyRange,
  startRevision: field(3, int64, 0n),
});

/** A request on a watch stream. Exactly one field is set. */
export interface WatchRequest {
  readonly create: WatchCreateRequest | undefined;
  /** Requests a progress notification. */
  readonly progress: object | undefined;
}
const watchRequest: Message<WatchRequest> = message({
  create: nested(1, watchCreateRequest),
  progress: nested<object>(3, message({})),
});

/** The value of an event's `type` for a deletion; 0 is a put. */
export const deletion = 1;

/** A change to one key. For a deletion, `kv` has only the key and `modRevision`. */
export interface WatchedEvent {
  readonly type: number;
  readonly kv: KeyValue | undefined;
}
const watchedEvent: Message<WatchedEvent> = message({
  type: field(1, integer, 0),
  kv: nested(2, keyValue),
});

/**
 * A response on a watch stream. A progress notification has no events: all up to its revision were
 * delivered.
 */
export interface WatchResponse {
  readonly header: Header | undefined;
  readonly created: boolean;
  readonly canceled: boolean;
  /** If not 0, the start revision was compacted, and this is the oldest revision available. */
  readonly compactRevision: bigint;
  readonly cancelReason: string;
  readonly events: readonly WatchedEvent[];
}
const watchResponse: Message<WatchResponse> = message({
  header: nested(1, header),
  created: field(3, bool, false),
  canceled: field(4, bool, false),
  compactRevision: field(5, int64, 0n),
  cancelReason: field(6, text, ""),
  events: repeated(11, watchedEvent),
});

interface AuthenticateRequest {
  readonly name: string;
  readonly password: string;
}
const authenticateRequest: Message<AuthenticateRequest> = message({
  name: field(1, text, ""),
  password: field(2, text, ""),
});
interface AuthenticateResponse {
  readonly header: Header | undefined;
  readonly token: string;
}
const authenticateResponse: Message<AuthenticateResponse> = message({
  header: nested(1, header),
  token: field(2, text, ""),
});

interface MemberListRequest {
  /** Whether the list must be confirmed by a quorum. */
  readonly linearizable: boolean;
}
const memberListRequest: Message<MemberListRequest> = message({
  linearizable: field(1, bool, false),
});

/** A cluster member. One that has never started has no name and no client URLs. */
interface ClusterMember {
  readonly id: bigint;
  readonly name: string;
  readonly clientUrls: readonly string[];
}
const clusterMember: Message<ClusterMember> = message({
  id: field(1, int64, 0n),
  name: field(2, text, ""),
  clientUrls: repeatedText(4),
});

interface MemberListResponse {
  readonly header: Header | undefined;
  readonly members: readonly ClusterMember[];
}
const memberListResponse: Message<MemberListResponse> = message({
  header: nested(1, header),
  members: repeated(2, clusterMember),
});

/** The status of a member. */
interface StatusResponse {
  readonly version: string;
  readonly dbSize: bigint;
  readonly dbSizeInUse: bigint;
  /** 0 before etcd 3.6, and negative without a quota. */
  readonly dbSizeQuota: bigint;
}
const statusResponse: Message<StatusResponse> = message({
  version: field(2, text, ""),
  dbSize: field(3, int64, 0n),
  dbSizeInUse: field(9, int64, 0n),
  dbSizeQuota: field(12, int64, 0n),
});

/** An etcd RPC: its path, request type and response type. */
export interface Call<Request, Response> {
  readonly path: string;
  readonly request: Message<Request>;
  readonly response: Message<Response>;
}

export const rangeCall: Call<RangeRequest, RangeResponse> = {
  path: "/etcdserverpb.KV/Range",
  request: rangeRequest,
  response: rangeResponse,
};
export const txnCall: Call<TxnRequest, TxnResponse> = {
  path: "/etcdserverpb.KV/Txn",
  request: txnRequest,
  response: txnResponse,
};
export const groupCall: Call<GroupRequest, GroupResponse> = {
  path: "/etcdserverpb.KV/Txn",
  request: groupRequest,
  response: groupResponse,
};
export const watchCall: Call<WatchRequest, WatchResponse> = {
  path: "/etcdserverpb.Watch/Watch",
  request: watchRequest,
  response: watchResponse,
};
export const authenticateCall: Call<AuthenticateRequest, AuthenticateResponse> = {
  path: "/etcdserverpb.Auth/Authenticate",
  request: authenticateRequest,
  response: authenticateResponse,
};
export const statusCall: Call<object, StatusResponse> = {
  path: "/etcdserverpb.Maintenance/Status",
  request: message({}),
  response: statusResponse,
};
export const memberListCall: Call<MemberListRequest, MemberListResponse> = {
  path: "/etcdserverpb.Cluster/MemberList",
  request: memberListRequest,
  response: memberListResponse,
};
