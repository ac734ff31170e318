/**
 * Turns Nomad's error responses into BackendErrors. Nomad sends most errors as plain text with
 * status 500 and no code, so this is the one file that matches on its wording.
 */

import { BackendError, type ErrorCode } from "@engenho/sdk";

/** One response of the API. */
export interface ApiResponse {
  readonly status: number;
  readonly text: string;
  /** The header `X-Nomad-Index`: the Raft index of the last write to the data that was read. */
  readonly index: number;
}

/** Why Nomad refused a request, for the cases that the backend handles in a special way. */
export type Refusal =
  | "index mismatch"
  | "namespace has jobs"
  | "unknown namespace"
  | "unknown region"
  | "type change";

const refusals: readonly (readonly [RegExp, Refusal])[] = [
  [/^Enforcing job modify index/, "index mismatch"],
  [/\* job ".*" is in nonexistent namespace/, "unknown namespace"],
  [/\* namespace ".*" has non-terminal jobs/, "namespace has jobs"],
  [/^No path to region/, "unknown region"],
  [/^cannot update .*job (?:from type|to being)/, "type change"],
];

/**
 * The first match wins. Validation errors come first, because they can quote any text of the job.
 */
const codesByText: readonly (readonly [RegExp, ErrorCode])[] = [
  [/^(?:Failed to parse job|\d+ errors? occurred:|cannot update )/, "invalid_manifest"],
  [/permission denied|ACL token (?:not found|expired)/i, "permission_denied"],
  [/request body too large/i, "too_large"],
  [/leader|raft|not ready|keyring|rate limit|HTTP request to an HTTPS server/i, "unavailable"],
  [/\bEOF\b|connection (?:refused|reset)|broken pipe|failed to get conn/i, "unavailable"],
  [/stream closed|session shutdown|timed out|timeout|deadline reached/i, "unavailable"],
  [/validation|invalid/i, "invalid_manifest"],
];

const codesByStatus: Readonly<Record<number, ErrorCode>> = {
  400: "invalid_manifest",
  401: "permission_denied",
  403: "permission_denied",
  404: "not_found",
  405: "unsupported",
  413: "too_large",
  429: "unavailable",
  501: "unsupported",
  502: "unavailable",
  503: "unavailable",
  504: "timeout",
};

/** After these words, Nomad and its HCL parser quote the name of something rather than a value. */
const wordsBeforeName =
  "named|mean|type|to|argument|attribute|block|function|variable|job|group|task|service|check|volume|label|namespace|pool|driver|provider|field|key";
const quotedText = new RegExp(
  String.raw`(\b(?:${wordsBeforeName}):? "[\w./-]{1,128}")|"(?:[^"\\]|\\.)*(?:"|$)`,
  "gi",
);
const maxTextLength = 1_000;

/**
 * @throws BackendError `unavailable` if the text is not JSON, such as the login page of a proxy.
 */
export function parseResponse(text: string, outcome: "none" | "unknown"): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw notNomadError(outcome);
  }
}

/** The error for a response that cannot have come from Nomad. */
export function notNomadError(outcome: "none" | "unknown"): BackendError {
  const reason = "the response is not from Nomad's API: check the address, and omit /v1 and /ui";
  return new BackendError("unavailable", reason, { outcome });
}

/** Classifies an error response. Returns undefined if it is none of the special cases. */
export function refusalOf({ text }: ApiResponse): Refusal | undefined {
  return refusals.find(([pattern]) => pattern.test(messageOf(text)))?.[1];
}

/**
 * Returns the error for a response whose status is not 200.
 *
 * @param outcome The outcome if the server failed. If it refused the request, the outcome is always
 *   `none`.
 */
export function apiError(response: ApiResponse, outcome: "none" | "unknown"): BackendError {
  const message = messageOf(response.text);
  const reason = `Nomad says: ${redacted(message) || `status ${response.status}`}`;
  const refusal = refusalOf(response);
  if (refusal === "index mismatch")
    return new BackendError("conflict", "other clients keep modifying the job; retry");
  if (refusal === "unknown namespace")
    return new BackendError(
      "invalid_reference",
      "the namespace does not exist: create it with `nomad namespace apply`, or set createNamespaces: true (in an address: ?createNamespaces=true)",
      { field: "namespace" },
    );
  if (refusal === "unknown region")
    return new BackendError(
      "invalid_reference",
      `${reason}; check the region option or NOMAD_REGION`,
    );
  if (refusal === "type change")
    return new BackendError("invalid_manifest", `${reason}; delete the job, then apply it`);
  // These come from a proxy, whose words say nothing about whether Nomad has stored the job.
  const isFromProxy = response.status >= 502 && response.status <= 504;
  const byText = isFromProxy
    ? undefined
    : codesByText.find(([pattern]) => pattern.test(message))?.[1];
  const code = byText ?? codesByStatus[response.status] ?? "internal";
  const wasRefused = response.status < 500 || (byText !== undefined && byText !== "unavailable");
  return new BackendError(code, reason, { outcome: wasRefused ? "none" : outcome });
}

/**
 * Splits the `Warnings` of a registration into lines. Nomad nests them as lists with headings such
 * as `2 warnings:`.
 */
export function warningLines(text: string): string[] {
  const items = text
    .replaceAll(/\d+ (?:warning(?:s|\(s\))?|errors? occurred):/g, "")
    .split(/^\* /m);
  return items
    .map((item) =>
      item
        .replace(/:\s+\* /, ": ")
        .replaceAll(/\s+\* /g, "; ")
        .replaceAll(/\s+/g, " ")
        .trim(),
    )
    .filter((item) => item !== "")
    .map((item) => `Nomad says: ${redacted(item)}`);
}

/** Every server that forwards a request to the leader adds a prefix to its error. */
function messageOf(text: string): string {
  return text.trim().replace(/^(?:rpc error: )+/, "");
}

/** Hides quoted values, which may be secrets from the job, and keeps quoted names. */
function redacted(message: string): string {
  const shortened = message.slice(0, maxTextLength);
  return shortened.replaceAll(quotedText, (_, name: string | undefined) => name ?? '"…"');
}
