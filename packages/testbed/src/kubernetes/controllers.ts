/** A kube-controller-manager that works on any Kubernetes API. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { openWorkspace } from "../run/workspace.ts";
import type { FoundServer } from "../servers/find-server.ts";

/**
 * Starts it with its default controllers and resolves at once: wait for what they do. It listens on no port.
 *
 * @param kubeconfig Its text.
 */
export async function startControllers(
  server: FoundServer,
  kubeconfig: string,
): Promise<AsyncDisposable & { endOfLog(): string }> {
  const workspace = await openWorkspace();
  const file = join(workspace.directory, "kubeconfig");
  try {
    await writeFile(file, kubeconfig, { mode: 0o600 });
    await workspace.start(server.name, server.path, [
      `--kubeconfig=${file}`,
      "--secure-port=0",
      // It exits when it renews its lease late, as on a busy machine.
      "--leader-elect=false",
      // Else it makes a directory below /usr.
      `--flex-volume-plugin-dir=${join(workspace.directory, "plugins")}`,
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
