/** Ports of the loopback address that nobody listens on. */

import { randomInt } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:net";

/**
 * Where to look: below the ports that Linux gives to outgoing connections (from 32,768 on), so that no
 * such connection takes a server's port while the server is down.
 */
const RANGE = { from: 15_000, to: 32_000 };

/** Up to so many of vitest's workers look in a part of their own each, so that no other test's server takes that port either. */
const PARTS = 8;

/** What this process has given out: a port that is free may be that of one of its servers that is down. */
const given = new Set<number>();
const REMEMBERED = 400;

/**
 * As many different ports as asked for, none of them one of the last 400. Each was free a moment ago, as was the one below it, which some servers take too;
 * a start may still find one taken.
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
