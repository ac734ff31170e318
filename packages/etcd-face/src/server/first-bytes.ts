/** Handles the bytes that a connection has sent before an HTTP server gets it. */

import type { Server, Socket } from "node:net";

/** The first byte of HTTP/2's connection preface. */
const prefaceStart = "P".charCodeAt(0);

/** Tells the version of HTTP by the first byte of a connection without TLS, which it puts back. */
export function detectVersion(socket: Socket, onVersion: (isHttp2: boolean) => void): void {
  socket.once("readable", () => {
    const start = socket.read() as Buffer | null;
    if (start === null) return;
    socket.unshift(start);
    queueMicrotask(() => {
      if (!socket.destroyed) onVersion(start[0] === prefaceStart);
    });
  });
}

/**
 * Joins the chunks that have arrived. Node feeds them to the session one by one, and throws an
 * uncaught error at the second if the first has ended the session.
 */
export function giveToHttp2(server: Server, socket: Socket): void {
  if (socket.readableLength > 0) socket.unshift(socket.read(socket.readableLength));
  server.emit("connection", socket);
}
