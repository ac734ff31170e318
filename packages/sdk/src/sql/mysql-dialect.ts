/** MySQL and MariaDB. */

import { emitWarning } from "node:process";
import type { Settings } from "./address.ts";
import {
  defineDialect,
  idleLimitMs,
  lockLimitMs,
  longestMs,
  type NewSession,
  type SqlDialect,
} from "./dialect.ts";
import { textOf } from "./rows.ts";
import type { SqlSystem } from "./sql-system.ts";

const safeLogin =
  "add tls=true to the address, or allowPublicKeyRetrieval=true on a network that you trust";

/**
 * Describes MySQL and MariaDB, for any client library. Spread it into the argument of
 * `createSqlPlugin`. The default port is 3306, and the password comes from `MYSQL_PWD`.
 */
export const mysqlDialect: SqlDialect = defineDialect(
  {
    port: 3306,
    passwordVariable: "MYSQL_PWD",
    session: [],
    // Aurora marks its readers only with innodb_read_only.
    isPrimary: `${isOff("read_only")} AND ${isOff("innodb_read_only")}`,
    bytesType: "LONGBLOB",
    // Bytes travel as hexadecimal, and MariaDB's max_allowed_packet is 16 MiB.
    maxEnvelopeBytes: 7 * 1024 * 1024,
    errors: {
      missing: namesAndNumbers({ ER_BAD_DB_ERROR: 1049, ER_NO_SUCH_TABLE: 1146 }),
      conflict: namesAndNumbers({ ER_DUP_ENTRY: 1062, ER_LOCK_DEADLOCK: 1213 }),
      denied: [
        ...namesAndNumbers({
          ER_DBACCESS_DENIED_ERROR: 1044,
          ER_ACCESS_DENIED_ERROR: 1045,
          ER_HOST_NOT_PRIVILEGED: 1130,
          ER_TABLEACCESS_DENIED_ERROR: 1142,
          ER_COLUMNACCESS_DENIED_ERROR: 1143,
          ER_ACCESS_DENIED_NO_PASSWORD_ERROR: 1698,
          ER_MUST_CHANGE_PASSWORD: 1820,
          ER_MUST_CHANGE_PASSWORD_LOGIN: 1862,
          ER_ACCOUNT_HAS_BEEN_LOCKED: 3118,
          ER_USER_ACCESS_DENIED_FOR_USER_ACCOUNT_BLOCKED_BY_PASSWORD_LOCK: 3955,
        }),
        4151, // MariaDB's number for a locked account
      ],
      full: namesAndNumbers({ ER_RECORD_FILE_FULL: 1114 }),
    },
  },
  {
    setUp,
    begin: () => "BEGIN",
    lockTimeouts: namesAndNumbers({ ER_LOCK_WAIT_TIMEOUT: 1205 }),
    messages: {
      PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED: `MySQL needs a protected channel for the password: ${safeLogin}`,
      MYSQL_CLEAR_PASSWORD_NOT_ENABLED:
        "the server asks for the password in clear text: use another user, or a plugin whose connect allows that over TLS",
    },
    // The client has left during the handshake. After max_connect_errors of those in a row, the
    // server refuses every user of this host.
    penalizedLogins:
      /^HANDSHAKE_(NO_)?SSL_|^PUBLIC_KEY_|^MYSQL_CLEAR_|^ERR_(TLS|SSL)_|^UNABLE_TO_|CERT/,
  },
);

/** MariaDB 12 has words where MySQL has numbers. */
function isOff(variable: string): string {
  return `CONCAT(@@global.${variable}) IN ('0', 'OFF')`;
}

/** Some clients report an error's name, and others only its number. */
function namesAndNumbers(errors: Readonly<Record<string, number>>): (string | number)[] {
  return Object.entries(errors).flat();
}

async function setUp(session: NewSession, settings: Settings, system: SqlSystem): Promise<void> {
  const variables = await readVariables(session);
  const assignments = [
    "autocommit = 1",
    "sql_mode = 'STRICT_ALL_TABLES'",
    "sql_select_limit = 4294967295",
    `wait_timeout = ${seconds(idleLimitMs)}`,
    `net_read_timeout = ${seconds(idleLimitMs)}`,
    `innodb_lock_wait_timeout = ${seconds(lockLimitMs(settings))}`,
    // MySQL's wait for a locked table outlives the client's connection, by default for a year.
    `lock_wait_timeout = ${seconds(Math.min(settings.timeoutMs, longestMs))}`,
  ];
  // A Galera node must apply the cluster's earlier writes before it answers a read.
  if (variables.has("wsrep_sync_wait")) assignments.push("wsrep_sync_wait = 1");
  await session.execute("SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED");
  await session.execute(`SET SESSION ${assignments.join(", ")}`);

  // Only a global setting, so a session cannot override it.
  if (variables.get("innodb_flush_log_at_trx_commit") === "0")
    warnOnce(
      "ENGENHO_SQL_DURABILITY",
      `a crash of the server at ${settings.host} loses acknowledged writes: set innodb_flush_log_at_trx_commit to 1`,
    );
  if (await reliesOnPasswordCache(session, settings, system))
    warnOnce(
      "ENGENHO_SQL_LOGIN",
      `the login at ${settings.host} will fail after MySQL restarts, because it relies on the server's password cache: ${safeLogin}`,
    );
}

function seconds(milliseconds: number): number {
  return Math.ceil(milliseconds / 1_000);
}

/** Unlike a SELECT, this does not fail for a variable that the server lacks. */
async function readVariables(session: NewSession): Promise<ReadonlyMap<string, string>> {
  const rows = await session.select(
    "SHOW VARIABLES WHERE Variable_name IN ('wsrep_sync_wait', 'innodb_flush_log_at_trx_commit')",
  );
  return new Map(rows.map((row) => [textOf(row, "Variable_name"), textOf(row, "Value")]));
}

async function reliesOnPasswordCache(
  session: NewSession,
  { password, tls, socketPath, parameters }: Settings,
  system: SqlSystem,
): Promise<boolean> {
  const name = "allowPublicKeyRetrieval";
  // Without the parameter, it is unknown how the client gets the server's key.
  const lacksKey = name in (system.parameters ?? {}) && Reflect.get(parameters, name) !== true;
  if (!lacksKey || password === "" || tls !== undefined || socketPath !== undefined) return false;
  // A proxy may refuse the statement, which is no reason to refuse the login.
  const [row = {}] = await session.select("SHOW CREATE USER CURRENT_USER()").catch(() => []);
  return Object.values(row).some((text) => /WITH '?caching_sha2_password/.test(String(text)));
}

const warned = new Set<string>();

function warnOnce(code: string, message: string): void {
  if (warned.has(message)) return;
  warned.add(message);
  emitWarning(message, { code });
}
