/**
 * The pipes between the suite's processes. Node's IPC channel would also carry whatever a library
 * passes to `process.send`, and Node's own messages under `--watch`.
 */

import { writeSync } from "node:fs";
import { Socket } from "node:net";
import type { Readable } from "node:stream";
import { deserialize, serialize } from "node:v8";

/** The child's descriptors. */
export const descriptors = { toParent: 3, fromParent: 4, checkpoints: 5 } as const;

/** Both ends are the suite's own code, so a listener declares the type of its messages. */
export type Listener = (message: never) => void;

const lengthBytes = 4;

/** A message's length, followed by the message. */
export function encodeMessage(message: unknown): Buffer {
  const body = serialize(message);
  const length = Buffer.alloc(lengthBytes);
  length.writeUInt32BE(body.length);
  return Buffer.concat([length, body]);
}

/** Drops a last message that a kill has torn. */
export function readMessages(pipe: Readable, listener: Listener): void {
  let chunks: Buffer[] = [];
  let size = 0;
  let needed = lengthBytes;
  // The other process has ended, which the pipe's `close` event reports.
  pipe.on("error", () => {});
  pipe.on("data", (chunk: Buffer) => {
    chunks.push(chunk);
    size += chunk.length;
    if (size < needed) return;
    let rest = Buffer.concat(chunks);
    for (;;) {
      needed = lengthBytes + (rest.length < lengthBytes ? 0 : rest.readUInt32BE());
      if (rest.length < needed) break;
      listener(deserialize(rest.subarray(lengthBytes, needed)) as never);
      rest = rest.subarray(needed);
    }
    chunks = [rest];
    size = rest.length;
  });
}

/** In a child, receives the parent's messages. The pipe closes when the parent is gone. */
export function listenToParent(listener: Listener): Socket {
  const pipe = new Socket({ fd: descriptors.fromParent, readable: true, writable: false });
  readMessages(pipe, listener);
  return pipe;
}

/** In a child, sends a message. It is synchronous, so the message survives a kill that follows. */
export function sendToParent(message: unknown): void {
  const bytes = encodeMessage(message);
  try {
    for (let sent = 0; sent < bytes.length;) sent += writeSync(descriptors.toParent, bytes, sent);
  } catch (error) {
    // The parent is gone, and the end of its pipe will end this process.
    const { code } = error as NodeJS.ErrnoException;
    if (code !== "EPIPE" && code !== "ECONNRESET") throw error;
  }
}
