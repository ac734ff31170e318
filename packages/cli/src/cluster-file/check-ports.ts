/** Finds a port that cannot be opened, before a move makes the previous server stop. */

import { createServer } from "node:net";
import { listenError } from "@engenho/sdk/internal";
import type { FacePlan } from "./read-cluster-file.ts";
import { at } from "../files/read-input.ts";

interface Port {
  readonly place: string;
  readonly port: number;
  readonly host: string;
}

/**
 * Binds the ports of all faces together, and releases them again. Holding them while the stores
 * open would make a script that waits for a port take the server for ready.
 */
export function checkPorts(plans: readonly FacePlan[]): Promise<void> {
  return bindAll(plans.flatMap(portsOf));
}

function portsOf({ listener, etcd }: FacePlan): readonly Port[] {
  const settings = listener ?? etcd;
  if (settings === undefined) return [];
  const { place, value } = settings;
  return [value.port, etcd?.value["metrics-port"]]
    .filter((port) => port !== undefined)
    .map((port) => ({ place, port: Number(port), host: value.host ?? "127.0.0.1" }));
}

async function bindAll([first, ...others]: readonly Port[]): Promise<void> {
  if (first === undefined) return;
  const { place, port, host } = first;
  const server = createServer((socket) => socket.destroy());
  const listening = new Promise<void>((resolve, reject) => {
    server.on("error", (error) => reject(listenError(error, port, host)));
    server.listen(port, host, resolve);
  });
  await at(place, () => listening);
  await using _ = server;
  await bindAll(others);
}
