/** A MySQL or MariaDB server on the loopback address, and its replicas. */

import { realpathSync } from "node:fs";
import { userInfo } from "node:os";
import { dirname, join } from "node:path";
import { freePorts } from "../run/free-ports.ts";
import type { ServerProcess } from "../run/server-process.ts";
import { until } from "../run/until.ts";
import { openWorkspace } from "../run/workspace.ts";
import type { FoundServer } from "../servers/find-server.ts";
import { createData } from "./create-data.ts";

const timeoutMs = 120_000;

/** A running server. It stops when it is closed or when this process exits. */
export interface Mysql extends AsyncDisposable {
  readonly port: number;
  /** The superuser's URL, without parameters: `mysql://root@127.0.0.1:PORT/shop`. */
  readonly address: string;
  /** The path of its Unix socket. */
  readonly socketPath: string;
  /** Runs SQL as the superuser, in no database. Returns the rows, if it is one query. */
  sql(text: string): Promise<Record<string, unknown>[]>;
  /** Kills it, as in a crash. */
  kill(): Promise<void>;
  /** Kills it if it is running, and starts it again with the same data and port. */
  restart(): Promise<void>;
  /** Shuts it down cleanly, and starts it with more settings, which last until the next start. */
  restartWith(settings: readonly string[]): Promise<void>;
  /**
   * Starts an asynchronous, read-only replica, which must be closed separately. `STOP REPLICA`
   * makes it lag. Only for MySQL, because MariaDB has no binary log by default.
   */
  startReplica(): Promise<Mysql>;
  /** Turns a replica into a primary. */
  promote(): Promise<void>;
  /** Idempotent. */
  close(): Promise<void>;
}

/**
 * Starts a server with the empty database `shop`.
 *
 * @param settings What differs from the default settings, such as `["--ssl-cert=FILE"]`.
 * @throws Error With the end of the server's log.
 */
export function startMysql(server: FoundServer, settings: readonly string[] = []): Promise<Mysql> {
  return startWith(server, settings, "CREATE DATABASE shop");
}

async function startWith(
  server: FoundServer,
  settings: readonly string[],
  firstSql: string,
): Promise<Mysql> {
  // Most users of the testbed do not need the client.
  const { createConnection } = await import("mysql2/promise");
  const [port = 0] = await freePorts(1);
  const workspace = await openWorkspace();
  const data = join(workspace.directory, "data");
  const socketPath = join(workspace.directory, "socket");
  const flags = [
    "--no-defaults",
    `--user=${userInfo().username}`,
    `--basedir=${dirname(dirname(realpathSync(server.path)))}`,
    `--datadir=${data}`,
    `--tmpdir=${workspace.directory}`,
    `--socket=${socketPath}`,
    `--pid-file=${data}.pid`,
    "--bind-address=127.0.0.1",
    `--port=${port}`,
    `--server-id=${port}`,
    // MySQL's second protocol would listen on a fixed port of every interface.
    "--loose-mysqlx=OFF",
  ];
  let child: ServerProcess | undefined;

  async function sql(text: string): Promise<Record<string, unknown>[]> {
    const db = await createConnection({ socketPath, user: "root", multipleStatements: true });
    try {
      const [rows] = await db.query(text);
      return rows as Record<string, unknown>[];
    } finally {
      await db.end();
    }
  }

  async function kill(): Promise<void> {
    child?.signal("SIGKILL");
    await child?.ended;
  }

  async function restart(): Promise<void> {
    await kill();
    await start([]);
  }

  async function restartWith(more: readonly string[]): Promise<void> {
    child?.signal("SIGTERM");
    await child?.ended;
    await start(more);
  }

  async function start(more: readonly string[]): Promise<void> {
    const args = [...flags, ...settings, ...more];
    const started = await workspace.start(server.name, server.path, args);
    child = started;
    const poll = async (): Promise<unknown> => {
      if (!started.running)
        throw new Error(`${server.name} has exited: ${workspace.endOfLog(server.name)}`);
      return await sql("SELECT 1").catch(() => undefined);
    };
    await until(`${server.name} to accept connections`, poll, timeoutMs);
  }

  function startReplica(): Promise<Mysql> {
    const source = `SOURCE_HOST = '127.0.0.1', SOURCE_PORT = ${port}, SOURCE_USER = 'root'`;
    const follow = `CHANGE REPLICATION SOURCE TO ${source}; START REPLICA`;
    return startWith(server, settings, `SET PERSIST read_only = ON; ${follow}`);
  }

  async function promote(): Promise<void> {
    await sql("STOP REPLICA; RESET REPLICA ALL; SET PERSIST read_only = OFF");
  }

  async function close(): Promise<void> {
    await kill();
    await workspace.close();
  }

  try {
    await createData(server, data, flags);
    await restart();
    await sql(firstSql);
  } catch (error) {
    await close();
    throw error;
  }
  return {
    port,
    address: `mysql://root@127.0.0.1:${port}/shop`,
    socketPath,
    sql,
    kill,
    restart,
    restartWith,
    startReplica,
    promote,
    close,
    [Symbol.asyncDispose]: close,
  };
}
