/** A PgBouncer in transaction mode, on the loopback address. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { freePorts } from "../run/free-ports.ts";
import { until } from "../run/until.ts";
import { openWorkspace } from "../run/workspace.ts";
import type { FoundServer } from "../servers/find-server.ts";
import { unprivileged } from "./unprivileged.ts";

/** A running pooler. It stops when it is closed or when this process exits. */
export interface PgBouncer extends AsyncDisposable {
  readonly port: number;
  /** The superuser's URL, without parameters. */
  readonly address: string;
  /** Idempotent. */
  close(): Promise<void>;
}

/**
 * Starts a pooler with default limits, in front of the server at a port of the loopback address.
 *
 * @throws Error With the end of its log.
 */
export async function startPgBouncer(server: FoundServer, serverPort: number): Promise<PgBouncer> {
  const workspace = await openWorkspace();
  try {
    const [port = 0] = await freePorts(1);
    const file = join(workspace.directory, "pgbouncer.ini");
    const lines = [
      "[databases]",
      `postgres = host=127.0.0.1 port=${serverPort} user=postgres`,
      "[pgbouncer]",
      "listen_addr = 127.0.0.1",
      `listen_port = ${port}`,
      "unix_socket_dir =",
      "auth_type = any",
      "pool_mode = transaction",
    ];
    await writeFile(file, `${lines.join("\n")}\n`);
    const child = await workspace.start("pgbouncer", "unshare", [
      ...unprivileged,
      server.path,
      file,
    ]);
    await until("PgBouncer to accept connections", async () => {
      const log = workspace.endOfLog("pgbouncer");
      if (!child.running) throw new Error(`PgBouncer has exited: ${log}`);
      return log.includes("process up") ? true : undefined;
    });
    return {
      port,
      address: `postgres://postgres@127.0.0.1:${port}/postgres`,
      close: () => workspace.close(),
      [Symbol.asyncDispose]: () => workspace.close(),
    };
  } catch (error) {
    await workspace.close();
    throw error;
  }
}
