/** Makes a gRPC client open another connection, without a back-off. */

import type { Socket } from "node:net";

const emptySettingsFrame = "000000040000000000";
/** It reports no error, and accepts no stream, so the client may send its calls again. */
const goAwayFrame = "0000080700000000000000000000000000";
const frames = Buffer.from(emptySettingsFrame + goAwayFrame, "hex");

const maxHangUpMs = 5_000;

/**
 * gRPC counts a connection as working once it has received SETTINGS. A socket that merely closes is
 * a failure, after which it waits for a second or more.
 *
 * @param socket An HTTP/2 connection on which nothing has been sent.
 */
export function sendOn(socket: Socket): void {
  const timer = setTimeout(() => socket.destroy(), maxHangUpMs).unref();
  socket.once("close", () => clearTimeout(timer));
  socket.resume().end(frames);
}
