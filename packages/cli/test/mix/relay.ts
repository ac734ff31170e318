/** Delays the traffic to a port, because loopback would hide the races between two servers. */

import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

/** @param delayMs In each direction. */
export async function slowRelay(port: number, delayMs: number) {
  function passOnLate(from: Socket, to: Socket): void {
    from.setNoDelay();
    from.on("data", (chunk) => setTimeout(() => to.write(chunk), delayMs));
    from.on("error", () => {}).on("close", () => to.destroy());
  }
  const relay = createServer((client) => {
    const upstream = connect(port, "127.0.0.1");
    passOnLate(client, upstream);
    passOnLate(upstream, client);
  });
  await once(relay.listen(0, "127.0.0.1"), "listening");
  return {
    port: (relay.address() as AddressInfo).port,
    [Symbol.dispose]: () => void relay.close(),
  };
}
