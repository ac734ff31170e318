/** A Valkey or Redis server on the loopback address. */

import { freePorts } from "../run/free-ports.ts";
import type { ServerProcess } from "../run/server-process.ts";
import { until } from "../run/until.ts";
import { openWorkspace, type Workspace } from "../run/workspace.ts";
import type { FoundServer } from "../servers/find-server.ts";

/** A running server. It stops when it is closed or when this process exits. */
export interface Valkey extends AsyncDisposable {
  readonly port: number;
  /** Stops the server, and starts it again with its port and its data. */
  restart(): Promise<void>;
  /** Idempotent. */
  close(): Promise<void>;
}

/**
 * Starts a server that keeps its data in memory, and saves it only for a restart.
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
    args.push("--shutdown-on-sigterm", "save");
    let runs = 0;
    const start = (): Promise<ServerProcess> =>
      startReady(workspace, `valkey-${++runs}`, server.path, [...args, ...flags]);
    let child = await start();
    return {
      port,
      async restart() {
        child.signal("SIGTERM");
        await child.ended;
        child = await start();
      },
      close: () => workspace.close(),
      [Symbol.asyncDispose]: () => workspace.close(),
    };
  } catch (error) {
    await workspace.close();
    throw error;
  }
}

async function startReady(
  workspace: Workspace,
  name: string,
  file: string,
  args: readonly string[],
): Promise<ServerProcess> {
  const child = await workspace.start(name, file, args);
  await until("Valkey to accept connections", async () => {
    const log = workspace.endOfLog(name);
    if (!child.running) throw new Error(`Valkey has exited: ${log}`);
    return log.includes("Ready to accept connections") ? true : undefined;
  });
  return child;
}
