/** A Valkey or Redis server on the loopback address. */

import { freePorts } from "../run/free-ports.ts";
import { until } from "../run/until.ts";
import { openWorkspace } from "../run/workspace.ts";
import type { FoundServer } from "../servers/find-server.ts";

/** A running server. It stops when it is closed or when this process exits. */
export interface Valkey extends AsyncDisposable {
  readonly port: number;
  /** Idempotent. */
  close(): Promise<void>;
}

/**
 * Starts a server that keeps its data in memory only.
 *
 * @param flags More arguments, such as `["--requirepass", "example"]`.
 * @throws Error With the end of the server's log.
 */
export async function startValkey(
  server: FoundServer,
  flags: readonly string[] = [],
): Promise<Valkey> {
  const workspace = await openWorkspace();
  try {
    const [port = 0] = await freePorts(1);
    const args = [
      "--bind",
      "127.0.0.1",
      "--port",
      `${port}`,
      "--dir",
      workspace.directory,
      "--save",
      "",
    ];
    // A process title overwrites the environment, in which the workspace's mark identifies the
    // processes to kill.
    args.push("--set-proc-title", "no");
    const child = await workspace.start("valkey", server.path, [...args, ...flags]);
    await until("Valkey to accept connections", async () => {
      const log = workspace.endOfLog("valkey");
      if (!child.running) throw new Error(`Valkey has exited: ${log}`);
      return log.includes("Ready to accept connections") ? true : undefined;
    });
    return { port, close: () => workspace.close(), [Symbol.asyncDispose]: () => workspace.close() };
  } catch (error) {
    await workspace.close();
    throw error;
  }
}
