/** Turns an error response into a BackendError with the server's own message. */

import { BackendError, type ErrorCode } from "@engenho/sdk";
import type { ApiResponse } from "./api-client.ts";
import { parseExactly } from "./parse-exactly.ts";

/** `Status` of `meta/v1`. */
interface Status {
  readonly message?: string;
  readonly details?: {
    readonly kind?: string;
    readonly causes?: readonly { readonly reason?: string; readonly field?: string }[];
  };
}

const admissionDenial = /admission webhook .* denied|ValidatingAdmissionPolicy|violates PodSec/;

/**
 * Checked before the status. The server reports many different refusals as 403 or 500, and only the
 * message differs.
 */
const byText: readonly (readonly [RegExp, ErrorCode])[] = [
  [/request is too large|Too long: may not be more than|larger than max/, "too_large"],
  [/failed calling webhook/, "unavailable"],
  [/custom resource definition is terminating/, "not_found"],
  [/exceeded quota|database space exceeded/, "no_space"],
  [admissionDenial, "invalid_manifest"],
  // Errors of the server-side apply parser.
  [/typed patch object|declared in schema|failed to convert new object/, "invalid_manifest"],
  [/error decoding YAML|duplicate entries for key/, "invalid_manifest"],
];

const byStatus: Readonly<Record<number, ErrorCode>> = {
  400: "invalid_manifest",
  401: "permission_denied",
  403: "permission_denied",
  404: "not_found",
  405: "unsupported",
  409: "conflict",
  410: "unavailable",
  413: "too_large",
  415: "unsupported",
  422: "invalid_manifest",
  429: "unavailable",
  502: "unavailable",
  503: "unavailable",
  504: "timeout",
};

/** The Status in a response. An overloaded server or a proxy sends plain text instead. */
function statusIn(text: string): Status {
  try {
    const status = JSON.parse(text) as Status | null;
    if (typeof status === "object" && status !== null) return status;
  } catch {
    // Not JSON: the text itself is the message.
  }
  return { message: text.trim().slice(0, 500) };
}

/** The JSON of a response, or undefined for a 404. @throws BackendError for every other failure. */
export function dataOf({ status, text }: ApiResponse): unknown {
  if (status >= 300 && status !== 404) throw apiError(status, text, "none");
  return status === 404 ? undefined : parseExactly(text);
}

/**
 * @param outcome The outcome to report if the server itself has failed. A refused request always
 *   has outcome `none`.
 */
export function apiError(status: number, text: string, outcome: "none" | "unknown"): BackendError {
  const { message = "", details } = statusIn(text);
  const { reason, field } = details?.causes?.[0] ?? {};
  const description = `the kube-apiserver says: ${withoutValues(message || `status ${status}`)}`;
  if (reason === "NamespaceTerminating")
    return new BackendError("conflict", description, { field, retryable: true });
  if (field === "metadata.name" || (status === 404 && details?.kind === "namespaces"))
    return new BackendError("invalid_reference", description, {
      field: field ? "name" : "namespace",
    });
  const found = byText.find(([pattern]) => pattern.test(message))?.[1];
  const isFromEtcd = /etcdserver:|rpc error/.test(message);
  const code = found ?? byStatus[status] ?? (isFromEtcd ? "unavailable" : "internal");
  const isRefusal = status < 500 || (found !== undefined && found !== "no_space");
  const facts = { field, outcome: isRefusal ? "none" : outcome };
  const error = new BackendError(code, description, facts);
  if (status === 403 || code === "no_space" || admissionDenial.test(message))
    error.cause = Object.assign(new Error(error.reason), { code: clusterRuleCode(code) });
  return error;
}

/** The code of an error's cause, if a right, quota or policy of the cluster is behind it. */
export function clusterRuleCode(code: string | undefined): string {
  return `cluster_rule:${code}`;
}

/**
 * Whether the server's own validation refused a field. Unlike the verdict of an admission webhook
 * or policy, that does not depend on other objects.
 */
export function isInvalidField({ status, text }: ApiResponse): boolean {
  if (status !== 422) return false;
  const { message = "", details } = statusIn(text);
  return details?.causes?.[0]?.field !== undefined && !admissionDenial.test(message);
}

/** The texts of a response's `Warning` headers, which kubectl prints. */
export function warningsOf({ headers }: ApiResponse): string[] {
  // Node reads headers as Latin-1, and joins them with commas.
  const joined = Buffer.from(headers.warning ?? "", "latin1").toString();
  const matches = joined.matchAll(/299 \S+ "((?:[^"\\]|\\.)*)"/g);
  return Array.from(matches, ([, quoted = ""]) => quoted.replaceAll(/\\(.)/g, "$1"));
}

/** Removes quoted values from a message, because they may come from a Secret. */
function withoutValues(message: string): string {
  const [sentence = ""] = message.split(/\n|, got &/);
  const values =
    /(Invalid|Unsupported|Duplicate) value: (?:"(?:[^"\\]|\\.)*"|[^:{"]*\{.*\}|[^:]*)/g;
  return sentence.replaceAll(values, "$1 value");
}
