/** The socket on which systemd accepts D-Bus calls without a bus. */

import { connect, type Socket } from "node:net";

const begin = "BEGIN\r\n";

/**
 * Returns a socket that sends `BEGIN` together with `AUTH`, as systemctl does. The D-Bus library
 * sends it directly before the first call. If systemd reads both at once, it leaves the call in its
 * buffer until more data arrives. In this order, systemd has read `BEGIN` before it replies `OK`.
 */
export function connectPrivately(path: string): Socket {
  const socket = connect(path);
  const write = socket.write.bind(socket);
  // The library writes the lines of the authentication as strings, and messages as bytes.
  socket.write = (data: Uint8Array | string): boolean => {
    if (data === begin) return true;
    const isAuth = typeof data === "string" && data.startsWith("AUTH ");
    return write(isAuth ? `${data}${begin}` : data);
  };
  return socket;
}
