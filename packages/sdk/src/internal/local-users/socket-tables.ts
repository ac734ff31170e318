/** Finds the user behind a TCP connection in Linux's tables of sockets. */

import { open, readFile } from "node:fs/promises";
import { isIPv4 } from "node:net";
import { endianness } from "node:os";
import { SharedCall } from "../../backend/async/shared-call.ts";
import { errnoOf } from "../../files/errno.ts";
import { ipv6Bytes } from "../ipv6-bytes.ts";

/** One end of a connection. */
export interface Endpoint {
  readonly address: string;
  readonly port: number;
}

type Family = "tcp" | "tcp6";

/** The uid of each socket, by its two endpoints. It is undefined for a closed socket. */
type Table = ReadonlyMap<string, number | undefined>;

/** The columns: number, both endpoints, state, queues, timer, retransmits, uid, timeout, inode. */
const rowPattern = /^ *\d+: (\S+ \S+) \S+ \S+ \S+ \S+ +(\d+) +\S+ +(\d+)/gm;

/** Linux writes a table page by page, and skips a row if its neighbour closes between two pages. */
const maxReads = 3;

/** A read costs milliseconds, so the connections that arrive during one share the next. */
const tables: Readonly<Record<Family, SharedCall<Table>>> = {
  tcp: new SharedCall(
    () => readTable("tcp"),
    () => false,
  ),
  tcp6: new SharedCall(
    () => readTable("tcp6"),
    () => false,
  ),
};

/**
 * Resolves to the uid that owns the client's socket. It is undefined if the client has closed that
 * socket, or is not in this network namespace.
 *
 * @throws Error If a table cannot be read.
 */
export async function ownerOf(client: Endpoint, server: Endpoint): Promise<number | undefined> {
  // An IPv6 socket can connect to an IPv4 address too, as Java's do.
  const families: readonly Family[] = isIPv4(client.address) ? ["tcp", "tcp6"] : ["tcp6"];
  for (let read = 0; read < maxReads; read++) {
    for (const family of families) {
      const key = `${endpointText(client, family)} ${endpointText(server, family)}`;
      const table = await tables[family].result();
      if (table.has(key)) return table.get(key);
    }
  }
  return undefined;
}

/** Resolves to whether the tables exist, and the runtime's permissions allow reading them. */
export async function canOpenTables(): Promise<boolean> {
  try {
    await (await open(pathOf("tcp"))).close();
    return true;
  } catch {
    return false;
  }
}

/** Unlike /proc/net, this path also exists under systemd's ProcSubset=pid. */
function pathOf(family: Family): string {
  return `/proc/self/net/${family}`;
}

async function readTable(family: Family): Promise<Table> {
  const text = await readFile(pathOf(family), "latin1").catch((error: unknown) => {
    // The kernel has no IPv6.
    if (family === "tcp6" && errnoOf(error) === "ENOENT") return "";
    throw error;
  });
  const table = new Map<string, number | undefined>();
  for (const [, endpoints = "", uid, inode] of text.matchAll(rowPattern)) {
    // A closed socket has no inode, and shows root's uid.
    table.set(endpoints, inode === "0" ? undefined : Number(uid));
  }
  return table;
}

/** The tables show an address as 32-bit numbers, in the machine's byte order. */
function endpointText({ address, port }: Endpoint, family: Family): string {
  const asIpv6 = ipv6Bytes(isIPv4(address) ? `::ffff:${address}` : address);
  const bytes = family === "tcp" ? asIpv6.subarray(-4) : asIpv6;
  if (endianness() === "LE") bytes.swap32();
  return `${bytes.toString("hex")}:${port.toString(16).padStart(4, "0")}`.toUpperCase();
}
