/** Runs a kube-controller-manager against any Kubernetes API. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { openWorkspace } from "../run/workspace.ts";
import type { FoundServer } from "../servers/find-server.ts";

/**
 * Starts it with its default controllers. It resolves before they run, so wait for their effects.
 * It listens on no port.
 *
 * @param kubeconfig The content of a kubeconfig file.
 * @param flags Further command-line flags.
 */
export async function startControllers(
  server: FoundServer,
  kubeconfig: string,
  flags: readonly string[] = [],
): Promise<AsyncDisposable & { endOfLog(): string }> {
  const workspace = await openWorkspace();
  const file = join(workspace.directory, "kubeconfig");
  try {
    await writeFile(file, kubeconfig, { mode: 0o600 });
    await workspace.start(server.name, server.path, [
      `--kubeconfig=${file}`,
      "--secure-port=0",
      // With leader election it exits when it renews its lease late, which happens on a busy
      // machine.
      "--leader-elect=false",
      // By default it creates this directory below /usr.
      `--flex-volume-plugin-dir=${join(workspace.directory, "plugins")}`,
      ...flags,
    ]);
  } catch (error) {
    await workspace.close();
    throw error;
  }
  return {
    endOfLog: () => workspace.endOfLog(server.name),
    [Symbol.asyncDispose]: () => workspace.close(),
  };
}
