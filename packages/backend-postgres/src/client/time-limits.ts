/** The server's time limits for this backend's statements. */

/** A vanished client's transaction ends after this many of the address's timeouts. */
const vanishedAfterTimeouts = 10;

/**
 * Returns a script that runs the query without the server's limits on its duration, as pg_dump
 * does. Those include the time that the client takes to receive the rows. Limits on waiting for a
 * lock and for the client take their place. All of them end with the script's transaction.
 *
 * @param query A statement without parameters.
 */
export function longRead(query: string, timeoutMs: number): string {
  // The condition skips the settings that an older server lacks.
  return `SELECT set_config(name, value::text, true) FROM (VALUES
      ('statement_timeout', 0),
      ('transaction_timeout', 0),
      ('lock_timeout', ${lockTimeoutMs(timeoutMs)}),
      ('tcp_user_timeout', least(${vanishedAfterTimeouts * timeoutMs}, 2147483647))
    ) AS settings (name, value) WHERE current_setting(name, true) IS NOT NULL;
    ${query}`;
}

/** The server gives up on a lock before the client does, so that no process is left waiting. */
export function lockTimeoutMs(timeoutMs: number): number {
  return Math.ceil(timeoutMs * 0.75);
}
