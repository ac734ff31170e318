/** The meaning of PostgreSQL's errors. */

import { BackendError, type ErrorCode } from "@engenho/sdk";
import { DatabaseError } from "pg";

/** Errors that come before the commit, by SQLSTATE or its class. */
const refusals: Readonly<Record<string, readonly [code: ErrorCode, advice: string]>> = {
  "22P05": ["unsupported", "use a name that the database's encoding has"],
  "25006": ["unavailable", "the address must lead to a primary that accepts writes"],
  "28": ["permission_denied", "check the user, the password and pg_hba.conf"],
  "3D000": ["not_found", "check the name, or create the database"],
  "40001": ["unavailable", "try again"],
  "40P01": ["unavailable", "try again"],
  "42": ["unavailable", "restore the tables and the procedure that postgresSchemaSql() defines"],
  "42501": [
    "permission_denied",
    "use a role with more rights, or have an administrator run the SQL that postgresSchemaSql() of @engenho/backend-postgres returns",
  ],
  "53100": ["no_space", "free space on the database server"],
  "53300": ["unavailable", "allow two connections for each open store"],
  "55P03": ["unavailable", "another session holds a lock on the store, as in a restore; try again"],
};

/** Returns the SQLSTATE, if the error came from the server. */
export function stateOf(error: unknown): string | undefined {
  return error instanceof DatabaseError ? error.code : undefined;
}

/** @param wasSent Whether a statement may have reached the server. */
export function translate(cause: unknown, wasSent: boolean): BackendError {
  if (BackendError.is(cause)) return cause;
  const state = stateOf(cause) ?? "";
  const refusal = refusals[state] ?? refusals[state.slice(0, 2)];
  // An AggregateError, from a name with several addresses, has no message.
  const { message, code } = cause as NodeJS.ErrnoException;
  const problem = message || code;
  // A disk that fills up during the commit is a PANIC, and the commit may be in the WAL.
  const isCertain =
    refusal !== undefined && (state !== "53100" || (cause as DatabaseError).severity === "ERROR");
  const outcome = wasSent && !isCertain ? "unknown" : "none";
  const [errorCode, advice] = refusal ?? ["unavailable", "check the server and the address"];
  return new BackendError(errorCode, `${problem}: ${advice}`, { cause, outcome });
}

/** A standby's data may be stale, so even reads refuse it. */
export function notPrimary(): BackendError {
  const reason =
    "the server is a standby or read-only: add the primary to the hosts of the address";
  return new BackendError("unavailable", reason, { outcome: "none" });
}

export function notReplicated(): BackendError {
  const reason =
    "the primary has committed, but no synchronous standby has confirmed it: check the standbys";
  return new BackendError("unavailable", reason, { outcome: "unknown" });
}
