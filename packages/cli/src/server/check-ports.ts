/**
 * Finds a port that cannot be opened, before the command applies manifests or a move makes the
 * previous server stop.
 */

import { createServer } from "node:net";
import { listenError } from "@engenho/sdk/internal";
import { at } from "../files/read-input.ts";
import { defaultPort, type Listener } from "./listener.ts";

export interface Port {
  /** The line of the cluster file, if it is set in one. */
  readonly place: string | undefined;
  readonly port: number;
  readonly host: string;
}

export function kubernetesPorts({ port, host }: Listener, place?: string): readonly Port[] {
  return [{ place, port: Number(port ?? defaultPort), host: host ?? "127.0.0.1" }];
}

/**
 * Binds the ports together, and releases them again. Holding them while the stores open would make
 * a script that waits for a port take the server for ready.
 */
export async function checkPorts([first, ...others]: readonly Port[]): Promise<void> {
  if (first === undefined) return;
  const { place, port, host } = first;
  const server = createServer((socket) => socket.destroy());
  const listening = new Promise<void>((resolve, reject) => {
    server.on("error", (error) => reject(listenError(error, port, host)));
    server.listen(port, host, resolve);
  });
  await (place === undefined ? listening : at(place, () => listening));
  await using _ = server;
  await checkPorts(others);
}
