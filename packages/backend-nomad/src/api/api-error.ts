/** What an answer other than the one hoped for means: Nomad's errors are plain text. */

import { BackendError, type ErrorCode } from "@engenho/sdk";

/** By what it says, before what its status is: much comes as a 500. */
const byText: readonly (readonly [RegExp, ErrorCode])[] = [
  [/permission denied|ACL token not found/i, "permission_denied"],
  [/request body too large/i, "too_large"],
  [/no cluster leader|not ready|rate limit|HTTP request to an HTTPS server/i, "unavailable"],
  [/errors? occurred:|validation|invalid/i, "invalid_manifest"],
];

const byStatus: Readonly<Record<number, ErrorCode>> = {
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

/** @throws BackendError `unavailable` for what is not JSON, such as the login page of a proxy. */
export function parseAnswer(text: string, outcome: "none" | "unknown"): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw notNomad(outcome);
  }
}

/** The error for an answer that Nomad does not give. */
export function notNomad(outcome: "none" | "unknown"): BackendError {
  const reason = "the answer is not from Nomad's API: check the address, which has no /v1 or /ui";
  return new BackendError("unavailable", reason, { outcome });
}

/** Whether a registration was refused since the job is at another index than it was to be. The status of that is not documented. */
export function isMismatch(text: string): boolean {
  return text.includes("Enforcing job modify index");
}

/** Whether the namespace that a job names is not there. */
export function isWithoutNamespace(text: string): boolean {
  return /nonexistent namespace|namespace .*(not found|does not exist)/i.test(text);
}

/**
 * The error that an answer is.
 *
 * @param outcome What a failure of the server's own leaves behind; a refusal leaves nothing.
 */
export function apiError(status: number, text: string, outcome: "none" | "unknown"): BackendError {
  if (isWithoutNamespace(text)) {
    const reason = "there is no such namespace: make it, or open the store with createNamespaces";
    return new BackendError("invalid_reference", reason, { field: "namespace" });
  }
  const found = byText.find(([pattern]) => pattern.test(text))?.[1];
  const code = found ?? byStatus[status] ?? "internal";
  const isRefusal = status < 500 || (found !== undefined && found !== "unavailable");
  // What is quoted may be a value of the manifest, and a secret; the place in the file tells as much.
  const said = text
    .trim()
    .slice(0, 500)
    .replaceAll(/"(?:[^"\\]|\\.)*("|$)/g, '"…"');
  return new BackendError(code, `Nomad says: ${said === "" ? `status ${status}` : said}`, {
    outcome: isRefusal ? "none" : outcome,
  });
}
