/** The default access rule of the faces: only the server's own user and root may connect. */

import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import process from "node:process";
import { listenError } from "../listen-error.ts";
import { canOpenTables, ownerOf } from "./socket-tables.ts";

const rootUid = 0;

/** A user namespace shows this uid for every user that it does not map. */
const overflowUid = 65_534;

const mapsEveryUser = /^ *0 +0 +4294967295$/m;

const verdicts = new WeakMap<Socket, Promise<boolean>>();

let hasSeenOwner = false;

/**
 * Resolves to whether the client of an accepted connection is this process's user or root. Each
 * connection is looked up once. If that fails, as for lack of file descriptors, the connection is
 * closed, so that its client tries again. Never rejects.
 */
export function isOwnUserOrRoot(socket: Socket): Promise<boolean> {
  return verdicts.getOrInsertComputed(socket, () => checkClient(socket));
}

/** The start of the message for a client that {@link isOwnUserOrRoot} has refused. */
export function ownUserRefusal(): string {
  const uid = process.geteuid?.();
  const users = uid === rootUid ? "root, its own user" : `its own user (uid ${uid}) and root`;
  return `this server admits only ${users}`;
}

/**
 * Resolves to whether this system shows who owns a connection. Only Linux does, and not in every
 * sandbox, so this tries it on a connection of its own.
 *
 * @param host The loopback address on which the caller is going to listen.
 * @param port The caller's port, for the message.
 * @throws BackendError If no port of `host` can be opened.
 */
export async function canReadOwners(host: string, port: number): Promise<boolean> {
  if (hasSeenOwner) return true;
  // A runtime that forbids the tables may also forbid the port of the trial.
  if (process.platform !== "linux" || !(await canOpenTables())) return false;
  const server = createServer((socket) => socket.on("error", ignore).unref());
  await once(server.listen(0, host), "listening").catch((error: NodeJS.ErrnoException) => {
    throw listenError(error, port, host);
  });
  const { address, port: trialPort } = server.address() as AddressInfo;
  const client = connect(trialPort, address).on("error", ignore);
  try {
    await once(client, "connect");
    const clientEnd = { address: client.localAddress ?? "", port: client.localPort ?? 0 };
    const uid = await ownerOf(clientEnd, { address, port: trialPort });
    hasSeenOwner = uid === process.geteuid?.() && !(await isSharedWithUnmappedUsers(uid));
    return hasSeenOwner;
  } catch {
    return false;
  } finally {
    client.destroy();
    server.close();
  }
}

async function checkClient(socket: Socket): Promise<boolean> {
  const { remoteAddress, remotePort = 0, localAddress, localPort = 0 } = socket;
  // The client has already gone.
  if (remoteAddress === undefined || localAddress === undefined) return false;
  try {
    const client = { address: remoteAddress, port: remotePort };
    const uid = await ownerOf(client, { address: localAddress, port: localPort });
    // After a reset, another user's connection may have taken the client's port.
    if (uid === undefined || socket.destroyed) return false;
    return uid === rootUid || uid === process.geteuid?.();
  } catch {
    socket.destroy();
    return false;
  }
}

async function isSharedWithUnmappedUsers(uid: number | undefined): Promise<boolean> {
  return uid === overflowUid && !mapsEveryUser.test(await readFile("/proc/self/uid_map", "latin1"));
}

function ignore(): void {}
