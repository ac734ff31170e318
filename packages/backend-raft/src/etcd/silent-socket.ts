/** Ends a connection whose member has gone silent. */

import type { Socket } from "node:net";

const CHECK_MS = 1_000;
/** grpc-js sends a ping every 10 s while it has a call, which leaves 3 s for the reply. */
const MAX_SILENT_CHECKS = 13;

/**
 * Destroys a socket that has sent something, and then receives nothing for 13 s. This replaces
 * grpc-js's time limit for a ping, whose reply can wait behind megabytes of data on a slow link.
 */
export function destroyWhenSilent(socket: Socket): void {
  let { bytesRead, bytesWritten } = socket;
  // Count checks instead of measuring time, so that a pause of this process is not silence.
  let silentChecks = 0;
  const timer = setInterval(() => {
    if (socket.bytesRead > bytesRead) {
      ({ bytesRead, bytesWritten } = socket);
      silentChecks = 0;
    } else if (socket.bytesWritten > bytesWritten && ++silentChecks >= MAX_SILENT_CHECKS) {
      socket.destroy();
    }
  }, CHECK_MS).unref();
  socket.once("close", () => clearInterval(timer));
}
