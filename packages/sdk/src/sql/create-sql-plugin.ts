/** Makes a plugin of a SqlSystem. */

import { createBackend } from "../backend/index.ts";
import { observed } from "../backend/observed.ts";
import type { BackendPlugin, PluginTesting, StoreLocation } from "../plugin/index.ts";
import { readAddress, type Settings } from "./address.ts";
import { checkSystem } from "./check-system.ts";
import { escapeText, positionOf } from "./rows.ts";
import { schemaStatements } from "./schema.ts";
import { createSqlDriver } from "./sql-driver.ts";
import type { SqlSystem } from "./sql-system.ts";
import { sqlTesting } from "./testing.ts";

/** The result of {@link createSqlPlugin}. */
export interface SqlPlugin extends BackendPlugin {
  /** The hooks that its stores need. Only the owner of the server can supply `restart`. */
  readonly testing: PluginTesting;
  /**
   * The SQL that creates the tables, for an administrator to run if the store's user may not.
   * Running it again changes nothing.
   */
  readonly schemaSql: string;
}

/**
 * Returns a plugin for addresses such as `mysql://user@host/database?store=shop`. Its stores are
 * shared and linearizable, restore atomically, and notice a failover that has lost writes. Each
 * handle uses at most two connections. See docs/sql.md.
 *
 * @throws TypeError if a member of `system` is missing or invalid.
 *
 * @example
 * export const plugin = createSqlPlugin({ ...mysqlDialect, scheme: "mysql", connect });
 */
export function createSqlPlugin<Parameters extends object = object>(
  system: SqlSystem<Parameters>,
): SqlPlugin {
  checkSystem(system);
  const { scheme, passwordVariable } = system;
  return {
    version: 1,
    help: [[`${scheme}://user@host/db?store=shop`, `a SQL store; reads ${passwordVariable}`]],
    parse: (address, context) => locate(system, readAddress(system, address, context)),
    testing: sqlTesting(system),
    schemaSql: `${schemaStatements(system).join(";\n")};`,
  };
}

function locate(system: SqlSystem, settings: Settings): StoreLocation {
  const { host, port, socketPath, database, store, tls, tlsServerName, timeoutMs, pollMs } =
    settings;
  const server = socketPath === undefined ? `${escapeText(host)}:${port}` : escapeText(socketPath);
  return {
    key: `${system.scheme}://${server}/${escapeText(database)}?store=${escapeText(store)}`,
    settings: {
      ...settings.parameters,
      tls: tls ?? false,
      ...(tlsServerName !== undefined && { tlsServerName }),
      timeout: timeoutMs,
      poll: pollMs,
    },
    endpoint: socketPath === undefined && tls === undefined ? { host, port } : undefined,
    open({ create, readOnly, defaultNamespace, endpoint = settings }) {
      const relayed = { ...settings, host: endpoint.host, port: endpoint.port };
      const driver = createSqlDriver(observed("sql", system), relayed, create && readOnly !== true);
      return createBackend(driver, {
        name: system.scheme,
        defaultNamespace,
        feedTimeoutMs: Math.max(10_000, timeoutMs),
        capabilities: { durability: "process" },
        positions: { of: positionOf },
      });
    },
  };
}
