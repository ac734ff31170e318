/** The Valkey server of the testbed. */

import { once } from "node:events";
import { connect } from "node:net";
import { expect, test } from "vitest";
import { serverForTests, startValkey, valkey } from "../src/index.ts";

const server = await serverForTests(valkey);

test.skipIf(server === undefined)("closing it ends the process", async () => {
  if (server === undefined) throw new Error("skipped without a server");
  const running = await startValkey(server);
  await running.close();
  const socket = connect(running.port, "127.0.0.1");
  await expect(once(socket, "connect").finally(() => socket.destroy())).rejects.toMatchObject({
    code: "ECONNREFUSED",
  });
});
