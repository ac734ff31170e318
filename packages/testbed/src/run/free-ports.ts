/** Finds unused ports on the loopback address. */

import { randomInt } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:net";

/**
 * The range ends below Linux's ephemeral ports (32,768 and up), so that an outgoing connection
 * cannot take a server's port while the server is down.
 */
const RANGE = { from: 15_000, to: 32_000 };

/**
 * The range is divided among this many vitest workers, so that another test's server cannot take
 * the port either.
 */
const PARTS = 8;

/**
 * The ports that this process has returned recently. A free port may belong to a server that is
 * temporarily down.
 */
const given = new Set<number>();
const REMEMBERED = 400;

/**
 * Returns `count` different ports, none of which is among the last 400 returned. Each was just
 * free, and so was the port below it, which some servers also use. Another process can still take
 * one before the server starts.
 */
export async function freePorts(count: number): Promise<readonly number[]> {
  const size = (RANGE.to - RANGE.from) / PARTS;
  const from = RANGE.from + size * (Number(process.env["VITEST_POOL_ID"] ?? 0) % PARTS);
  const ports: number[] = [];
  while (ports.length < count) {
    const port = randomInt(from + 1, from + size);
    if ([port - 1, port, port + 1].some((each) => given.has(each))) continue;
    remember(port);
    if ((await isFree(port)) && (await isFree(port - 1))) ports.push(port);
  }
  return ports;
}

function remember(port: number): void {
  given.add(port);
  const [oldest = port] = given;
  if (given.size > REMEMBERED) given.delete(oldest);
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
