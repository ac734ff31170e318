/**
 * Converts gRPC errors from etcd to `BackendError`. etcd identifies most errors only by their text.
 */

import { type ServiceError, status } from "@grpc/grpc-js";
import { BackendError, type ErrorCode } from "@engenho/sdk";

/** The classification of an etcd error. */
interface Classification {
  readonly code: ErrorCode;
  /** The message for the user. etcd's own text is in the error's cause. */
  readonly reason: string;
  /**
   * Whether the call provably had no effect, because etcd rejects it before proposing it to Raft.
   */
  readonly isRefusal: boolean;
  readonly retryable?: boolean;
  /** Whether another member may succeed, although retrying this one will not. */
  readonly isMemberSpecific?: boolean;
  /**
   * Whether to quote grpc-js's own error text. It is the only clue when the endpoint is not an etcd
   * server.
   */
  readonly isQuoted?: boolean;
  /** For connection failures: extracts the cause from grpc-js's text. */
  readonly why?: (details: string) => string;
}

/** A gRPC error with the endpoints that were tried. */
export interface FailedCall extends ServiceError {
  readonly endpoints?: readonly string[];
}

const refusal = (code: ErrorCode, reason: string, retryable = false): Classification => ({
  code,
  reason,
  isRefusal: true,
  retryable,
});
const indeterminate = (code: ErrorCode, reason: string): Classification => ({
  code,
  reason,
  isRefusal: false,
  retryable: true,
});

/** A failed TLS handshake, or a member of another cluster. */
const untrusted = (code: ErrorCode, reason: string): Classification => ({
  ...refusal(code, reason),
  isMemberSpecific: true,
});

const staleToken = /invalid auth token|revision of auth store is old/;
const notInTime = "the connection attempt timed out";
const full =
  "etcd's database is full (alarm NOSPACE): compact it, defragment it and disarm the alarm";
const unreachable: Classification = {
  ...refusal("unavailable", "no etcd member can be reached", true),
  why: lastError,
};

/**
 * Classification by error text (etcd's `rpctypes` and grpc-js's messages). The first match applies.
 */
const byText: readonly (readonly [RegExp, Classification])[] = [
  [
    /^No connection established.*alert (?:certificate|bad certificate|unknown ca)/,
    untrusted(
      "permission_denied",
      "etcd requires a client certificate signed by its certificate authority: set `tls.cert` and `tls.key` (for an address: ETCDCTL_CERT and ETCDCTL_KEY), and renew it if it has expired",
    ),
  ],
  [
    /^No connection established.*(?:verify|self.signed|altnames|issuer certificate|certificate (?:has expired|is not yet valid|signature failure|purpose))/,
    untrusted(
      "unavailable",
      "TLS: etcd's certificate is not trusted or not valid for this host: check `tls.ca` (for an address: ETCDCTL_CACERT)",
    ),
  ],
  [/^No connection established/, unreachable],
  // From grpc-js: the host name did not resolve.
  [
    /^(?:Name resolution failed|Failed to parse DNS address)/,
    { ...unreachable, why: (details) => `${details.split(/ (?:dns:)?/).at(-1)} does not resolve` },
  ],
  // From grpc-js: the deadline passed before there was a connection.
  [/^Deadline exceeded (?!.*previous attempts).*waiting for/i, unreachable],
  // From our client: authentication did not complete, so the request was not sent.
  [
    /^No token/,
    refusal("unavailable", "no etcd member responded to the authentication request", true),
  ],
  // From our client: the member's cluster is unknown or wrong, so the request was not sent.
  [/^No cluster id/, refusal("unavailable", "no etcd member responded in time", true)],
  [
    /^Another cluster/,
    untrusted(
      "unavailable",
      "the endpoints belong to different etcd clusters, and the store's does not answer: list only the members of one",
    ),
  ],
  // From grpc-js: we cancelled the call ourselves.
  [/^Cancelled on client/, indeterminate("unavailable", "the etcd member stopped responding")],
  // From grpc-js: the stream ended without a status, which can happen when a member exits.
  [
    /^(?:Received RST_STREAM|Received HTTP status code 200|Write error|Bandwidth exhausted)/,
    {
      ...indeterminate("unavailable", "the call ended without a response from etcd"),
      isQuoted: true,
    },
  ],
  [/no leader/, refusal("unavailable", "the etcd cluster has no leader: no quorum", true)],
  // The member has no leader or is transferring leadership, and did not accept the write.
  [/^raft proposal dropped/, refusal("unavailable", "the etcd cluster has no leader yet", true)],
  [/too many requests/, refusal("unavailable", "etcd is overloaded: too many requests", true)],
  // The second pattern is from gRPC, which checks the size before etcd does.
  [
    /request is too large|received message larger than max/,
    refusal("too_large", "the resource exceeds etcd's request size limit (`--max-request-bytes`)"),
  ],
  [
    /too many operations/,
    refusal("too_large", "the transaction exceeds etcd's operation limit (`--max-txn-ops`)"),
  ],
  // The write that fills the database is applied and still reported as an error, so its outcome is
  // unknown.
  [/database space exceeded/, { ...indeterminate("no_space", full), retryable: false }],
  [
    /corrupt cluster/,
    refusal(
      "unavailable",
      "etcd rejects writes because its members' data differ (alarm CORRUPT): replace the corrupt member, then disarm the alarm",
    ),
  ],
  [staleToken, refusal("permission_denied", "etcd's auth token has expired", true)],
  [
    /authentication failed/,
    refusal("permission_denied", "etcd rejected the user name or password"),
  ],
  [
    /user name is empty/,
    refusal(
      "permission_denied",
      "etcd requires a user: set `auth` (for an address: ETCDCTL_USER and ETCDCTL_PASSWORD)",
    ),
  ],
  [
    /authentication is not enabled/,
    refusal(
      "permission_denied",
      "etcd's authentication is not enabled: remove `auth` (for an address: unset ETCDCTL_USER)",
    ),
  ],
  [/not supported for learner/, refusal("unavailable", "the etcd member is still a learner", true)],
  [
    /permission denied/,
    refusal(
      "permission_denied",
      "the etcd user has no access to the prefix: grant its role readwrite on it",
    ),
  ],
];

const byStatus: Readonly<Partial<Record<status, Classification>>> = {
  [status.DEADLINE_EXCEEDED]: indeterminate("timeout", "etcd did not respond in time"),
  [status.UNAVAILABLE]: indeterminate(
    "unavailable",
    "the connection to etcd was lost, or it has no quorum",
  ),
  // We did not cancel this call. A member does so when it loses its leader.
  [status.CANCELLED]: indeterminate(
    "unavailable",
    "etcd cancelled the call because it lost its leader",
  ),
  [status.UNAUTHENTICATED]: refusal(
    "permission_denied",
    "etcd did not accept the credentials",
    true,
  ),
  [status.PERMISSION_DENIED]: refusal(
    "permission_denied",
    "the etcd user is not allowed to do this",
  ),
};

/** Whether an error is a gRPC error. */
export function isServiceError(error: unknown): error is FailedCall {
  return error instanceof Error && "details" in error && "code" in error;
}

/** Classifies a gRPC error. */
export function classify({ code, details }: ServiceError): Classification {
  return (
    inText(details) ??
    byStatus[code] ?? { code: "internal", reason: `etcd: ${details}`, isRefusal: false }
  );
}

/** Whether the call failed because no connection could be established. */
export function isUnreachable(error: unknown): boolean {
  return isServiceError(error) && classify(error).why !== undefined;
}

/** Whether the connection attempt timed out without a more specific cause. */
export function isConnectTimeout(error: unknown): boolean {
  return isServiceError(error) && classify(error).why?.(error.details) === notInTime;
}

/** Whether etcd rejected a request because of its size. */
export function isTooLarge(error: unknown): boolean {
  return isServiceError(error) && classify(error).code === "too_large";
}

/**
 * Whether the auth token is no longer valid, after an etcd restart, a change of users, or expiry.
 */
export function isStaleToken(details: string): boolean {
  return staleToken.test(details);
}

/** The error for a watch that etcd cancelled. */
export function endedWatch(details: string): BackendError {
  const ended = indeterminate("unavailable", `etcd cancelled the watch: ${details}`);
  const { code, reason, retryable = false } = inText(details) ?? ended;
  return new BackendError(code, reason, { outcome: "none", retryable });
}

function inText(details: string): Classification | undefined {
  return byText.find(([pattern]) => pattern.test(details))?.[1];
}

/** Converts a gRPC error. The outcome is `unknown` unless etcd provably rejected the call. */
export function etcdError(error: unknown): unknown {
  if (!isServiceError(error)) return error;
  const { code, reason: what, isRefusal, retryable = false, isQuoted, why } = classify(error);
  const { endpoints = [], details } = error;
  const where = endpoints.length === 0 ? "" : ` at ${endpoints.join(", ")}`;
  const quoted = isQuoted === true ? `${what}: ${inOneLine(details)}` : what;
  const reason = why === undefined ? quoted : `${what}${where}: ${why(details)}`;
  const outcome = isRefusal ? "none" : "unknown";
  return new BackendError(code, reason, { outcome, retryable, cause: error });
}

/**
 * Extracts the cause of a connection failure from grpc-js's text, as one line without the
 * timestamp.
 */
function lastError(details: string): string {
  const cause = /Last error: (.*?)(?: \(\d{4}-\d\d-[^)]*\))?\. Resolution note/s.exec(details)?.[1];
  if (cause === undefined || cause === "null") return notInTime;
  return inOneLine(cause);
}

function inOneLine(text: string): string {
  return text.replaceAll(/\s+/g, " ").slice(0, 200);
}
