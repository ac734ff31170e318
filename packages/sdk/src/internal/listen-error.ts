/** The error of a face that cannot open its port. */

import { BackendError } from "../contract/index.ts";

/** Translates the error of a server's `listen`. */
export function listenError(
  cause: NodeJS.ErrnoException,
  port: number,
  host: string,
): BackendError {
  const details = { verb: "open", outcome: "none", cause } as const;
  if (cause.code === "EADDRINUSE") {
    const reason = `port ${port} is already in use; choose another port`;
    return new BackendError("conflict", reason, details);
  }
  const code = cause.code === "EACCES" ? "permission_denied" : "unavailable";
  const reason = `cannot listen on ${host}, port ${port}: ${cause.message}`;
  return new BackendError(code, reason, details);
}
