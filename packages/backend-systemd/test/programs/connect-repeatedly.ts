/**
 * A program that makes one call on each new connection, and prints the replies. Arguments: socket,
 * count.
 */

import { Bus } from "../../src/bus.ts";

const [socket, count] = process.argv.slice(2);
if (socket === undefined || count === undefined) throw new Error("usage: SOCKET COUNT");
for (let index = 0; index < Number(count); index++) {
  const bus = new Bus(socket);
  // A short message, because systemd can read one of up to about 200 bytes with the authentication.
  const reply = await bus.call<string>({
    path: "/org/freedesktop/systemd1",
    interface: "org.freedesktop.systemd1.Manager",
    member: "GetDefaultTarget",
    signature: "",
    body: [],
  });
  console.log(reply);
  bus.close();
}
