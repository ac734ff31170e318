/**
 * A temporary directory and the servers that run in it. They are cleaned up when the test process
 * exits.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp } from "node:fs/promises";
import type { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { endOfLog, type ProcessUser, type ServerProcess, startProcess } from "./server-process.ts";
import { mark, sweep } from "./sweep.ts";

const supervisorFile = fileURLToPath(new URL("./supervisor.ts", import.meta.url));

/** How to start a program in a workspace. */
interface StartOptions {
  /** Default: the environment of this process. */
  readonly environment?: NodeJS.ProcessEnv;
  /** Default: the user of this process. */
  readonly user?: ProcessUser | undefined;
}

/** A place to run servers. Closing it kills them and removes their files. */
export interface Workspace extends AsyncDisposable {
  /** The path of the directory. */
  readonly directory: string;
  /** The last lines of output of the process with this name. */
  endOfLog(name: string): string;
  /** Starts a program. It and its descendants are killed when the workspace is closed. */
  start(
    name: string,
    file: string,
    args: readonly string[],
    options?: StartOptions,
  ): Promise<ServerProcess>;
  /** Idempotent. Resolves when no process, mount or file is left. */
  close(): Promise<void>;
}

/**
 * Opens an empty workspace in the system's directory for temporary files.
 *
 * A supervisor process cleans up when this process exits, even after SIGKILL. Something is left
 * behind only if both are killed at the same time.
 */
export async function openWorkspace(): Promise<Workspace> {
  const directory = await mkdtemp(join(tmpdir(), "engenho-testbed-"));
  const supervisor = spawn(process.execPath, [supervisorFile, directory], {
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
  });
  supervisor.stdin.on("error", () => {}); // If the supervisor was killed, close() still cleans up.
  const supervisorExited = once(supervisor, "exit");
  await once(supervisor, "spawn");
  // The supervisor must not keep this process alive.
  supervisor.unref();
  (supervisor.stdin as Socket).unref();
  const close = async (): Promise<void> => {
    await sweep(directory);
    supervisor.ref();
    supervisor.stdin.end();
    await supervisorExited;
  };
  let closed: Promise<void> | undefined;
  const logFile = (name: string): string => join(directory, `${name}.log`);
  const workspace: Workspace = {
    directory,
    endOfLog: (name) => endOfLog(logFile(name)),
    start: (name, file, args, { environment = process.env, user } = {}) =>
      startProcess(file, args, {
        environment: { ...environment, [mark]: directory },
        logFile: logFile(name),
        user,
      }),
    close: () => (closed ??= close()),
    [Symbol.asyncDispose]: () => workspace.close(),
  };
  return workspace;
}
