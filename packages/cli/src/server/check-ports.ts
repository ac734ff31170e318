/** Finds a port that cannot be opened, before a move makes the previous server stop. */

import { createServer } from "node:net";
import { listenError } from "@engenho/sdk/internal";
import type { FacePlan } from "../cluster-file/read-cluster-file.ts";
import { at } from "../files/read-input.ts";

/**
 * Binds the ports of all faces together, and releases them again. Holding them while the stores
 * open would make a script that waits for a port take the server for ready.
 */
export async function checkPorts([plan, ...others]: readonly FacePlan[]): Promise<void> {
  if (plan === undefined) return;
  const settings = plan.listener ?? plan.etcd;
  if (settings === undefined) return checkPorts(others);
  const port = Number(settings.value.port);
  const host = settings.value.host ?? "127.0.0.1";
  const server = createServer((socket) => socket.destroy());
  const listening = new Promise<void>((resolve, reject) => {
    server.on("error", (error) => reject(listenError(error, port, host)));
    server.listen(port, host, resolve);
  });
  await at(settings.place, () => listening);
  await using _ = server;
  await checkPorts(others);
}
