/** The meaning of PostgreSQL's errors. */

import { BackendError, type ErrorCode } from "@engenho/sdk";
import { DatabaseError } from "pg";

const redefine = "run the SQL of postgresSchemaSql() for this schema, as its owner";

/** Errors that come before the commit, by SQLSTATE or its class. */
const refusals: Readonly<Record<string, readonly [code: ErrorCode, advice: string]>> = {
  "22P05": ["unsupported", "use a name that the database's encoding has"],
  "25006": ["unavailable", "the address must lead to a primary that accepts writes"],
  "28": ["permission_denied", "check the user, the password and pg_hba.conf"],
  "3D000": ["not_found", "check the name, or create the database"],
  "3F000": ["unavailable", `restore the schema, or if it was renamed, ${redefine}`],
  "40001": ["unavailable", "try again"],
  "40P01": ["unavailable", "try again"],
  "42": ["unavailable", "restore the tables and the procedure that postgresSchemaSql() defines"],
  "42501": [
    "permission_denied",
    "use a role with more rights, or have an administrator run the SQL that postgresSchemaSql() of @engenho/backend-postgres returns",
  ],
  "53100": ["no_space", "free space on the database server"],
  "53300": ["unavailable", "allow two connections for each open store"],
  "55P03": [
    "unavailable",
    "the store is locked, as by a restore or by a commit that waits for a synchronous standby; check pg_stat_activity",
  ],
};

/** The settings behind cancellations, by SQLSTATE. A cancelled write may have committed. */
const timeLimits: Readonly<Record<string, string>> = {
  "25P04": "transaction_timeout",
  "57014": "statement_timeout",
};

/** Returns the SQLSTATE, if the error came from the server. */
export function stateOf(error: unknown): string | undefined {
  return error instanceof DatabaseError ? error.code : undefined;
}

/** Returns the SQLSTATE of the error or of one of its causes. */
export function rootStateOf(error: unknown): string | undefined {
  return error instanceof Error ? (stateOf(error) ?? rootStateOf(error.cause)) : undefined;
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
  const [errorCode, advice] = refusal ?? ["unavailable", adviceFor(cause)];
  return new BackendError(errorCode, `${problem}: ${advice}`, { cause, outcome });
}

function adviceFor(cause: unknown): string {
  const limit = timeLimits[stateOf(cause) ?? ""];
  if (limit !== undefined)
    return `if the server's ${limit} is too short for this, add options=--${limit}%3D0 to the address`;
  if (cause instanceof DatabaseError && cause.routine === "be_tls_get_certificate_hash")
    return "channel binding does not work with the server's certificate; have it signed with RSA or ECDSA, or set channel_binding=disable";
  if ((cause as NodeJS.ErrnoException).code === "ERR_TLS_CERT_ALTNAME_INVALID")
    return "use a host that the certificate has as a subject alternative name";
  // pg gives this error no code.
  if ((cause as Error).message === "The server does not support SSL connections")
    return "turn on ssl on the server, or to allow plain text, set sslmode=prefer in the address";
  if (cause instanceof StatementTimeout)
    return "check the server, the network, and whether commits wait for a synchronous standby";
  return "check the server and the address";
}

export class StatementTimeout extends Error {
  constructor() {
    super("PostgreSQL did not answer within the address's timeout");
  }
}

/** @param schema A quoted identifier. */
export function schemaRenamed(schema: string): BackendError {
  const reason = `the schema ${schema} was renamed, and its procedure would write to the old name: ${redefine}`;
  return new BackendError("unavailable", reason, { outcome: "none" });
}

/** A standby's data may be stale, so even reads refuse it. */
export function notPrimary(): BackendError {
  const reason =
    "the server is a standby or read-only: add the primary to the hosts of the address";
  return new BackendError("unavailable", reason, { outcome: "none" });
}

/** It accepts writes, but they never reach the publisher, and can stop the replication. */
export function logicalReplica(): BackendError {
  const reason =
    "the database is a logical replica of these tables: add its publisher to the hosts of the address, or to make it the primary, run ALTER SUBSCRIPTION with DISABLE";
  return new BackendError("unavailable", reason, { outcome: "none" });
}

export function notReplicated(): BackendError {
  const reason =
    "the primary has committed, but no synchronous standby has confirmed it: check the standbys";
  return new BackendError("unavailable", reason, { outcome: "unknown" });
}
