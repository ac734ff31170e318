/** Finds the handles of Node's modules without async hooks, through their diagnostics channels. */

import type { ChildProcess } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { EventEmitter } from "node:events";
import type { Server, Socket } from "node:net";
import type { HandleListener, NewHandle } from "./runtime.ts";

const handlesByChannel: Readonly<Record<string, (message: never) => NewHandle>> = {
  "net.client.socket": ({ socket }: { socket: Socket }) => ({
    what: "a socket",
    stream: socket,
    isAlive: () => !socket.destroyed,
  }),
  "tracing:net.server.listen:asyncStart": ({ server }: { server: Server }) => ({
    what: "a server",
    isAlive: () => server.listening,
  }),
  "udp.socket": ({ socket }: { socket: EventEmitter }) => {
    let isOpen = true;
    socket.once("close", () => (isOpen = false));
    return { what: "a UDP socket", isAlive: () => isOpen };
  },
  child_process: ({ process: child }: { process: ChildProcess }) => ({
    what: "a child process",
    isAlive: () => child.pid !== undefined && child.exitCode === null && child.signalCode === null,
  }),
};

/** Reports each new handle, until the returned function is called. */
export function followChannels(listener: HandleListener): () => void {
  function onMessage(message: unknown, name: string | symbol): void {
    const handle = handlesByChannel[String(name)]?.(message as never);
    if (handle !== undefined) listener(handle, onMessage);
  }
  const names = Object.keys(handlesByChannel);
  for (const name of names) subscribe(name, onMessage);
  return () => names.forEach((name) => unsubscribe(name, onMessage));
}
