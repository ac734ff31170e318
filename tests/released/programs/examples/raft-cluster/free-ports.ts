/** Finds free loopback ports for the nodes. */

import { randomInt } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:net";

/**
 * Returns distinct ports that were just free, as was the port below each. They are below the
 * ephemeral range, so that no outgoing connection takes the port of a node that is down.
 */
export async function freePorts(count: number): Promise<readonly number[]> {
  const ports = new Set<number>();
  while (ports.size < count) {
    const port = 2 * randomInt(7_500, 16_000);
    if (!ports.has(port) && (await isFree(port)) && (await isFree(port - 1))) ports.add(port);
  }
  return [...ports];
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer();
  server.listen({ port, host: "127.0.0.1", exclusive: true });
  try {
    await once(server, "listening");
  } catch {
    return false;
  }
  server.close();
  await once(server, "close");
  return true;
}
