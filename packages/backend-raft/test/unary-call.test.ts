/** Calls to a server that responds in ways that etcd seldom or never does. */

import { once } from "node:events";
import { constants, createServer } from "node:http2";
import type { AddressInfo } from "node:net";
import {
  credentials,
  Client,
  Metadata,
  Server,
  ServerCredentials,
  status,
  type ServiceDefinition,
} from "@grpc/grpc-js";
import { ManualClock } from "@engenho/testbed";
import { expect, onTestFinished, test, vi } from "vitest";
import { rangeCall } from "../src/etcd/messages.ts";
import { startCall } from "../src/etcd/unary-call.ts";

const broken = Buffer.from([0x0a, 0xff]);

/** Calls a server that returns these bytes, or never responds if there are none. */
async function request(answer?: Buffer) {
  const definition = {
    Range: {
      path: rangeCall.path,
      requestStream: false,
      responseStream: false,
      requestSerialize: (bytes: Buffer) => bytes,
      requestDeserialize: (bytes: Buffer) => bytes,
      responseSerialize: (bytes: Buffer) => bytes,
      responseDeserialize: (bytes: Buffer) => bytes,
    },
  } satisfies ServiceDefinition;
  const server = new Server();
  const asked = Promise.withResolvers<void>();
  server.addService(definition, {
    Range: (_: unknown, done: (error: null, answer: Buffer) => void) => {
      asked.resolve();
      if (answer !== undefined) done(null, answer);
    },
  });
  const port = await new Promise<number>((resolve, reject) => {
    server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (error, bound) =>
      error === null ? resolve(bound) : reject(error),
    );
  });
  const client = new Client(`127.0.0.1:${port}`, credentials.createInsecure());
  onTestFinished(() => {
    client.close();
    server.forceShutdown();
  });
  const context = { metadata: new Metadata(), clock: new ManualClock(), deadline: 1 };
  const call = startCall(client.getChannel(), rangeCall, { key: Buffer.from("key") }, context);
  call.answer.catch(() => {});
  return { call, asked: asked.promise };
}

test("an undecodable response fails the call", async () => {
  const { call } = await request(broken);
  await expect(call.answer).rejects.toMatchObject({ code: status.INTERNAL });
});

test("a cancelled call rejects and says that the client cancelled it", async () => {
  const { call, asked } = await request();
  await asked;
  call.cancel();
  const details = "Cancelled on client";
  await expect(call.answer).rejects.toMatchObject({ code: status.CANCELLED, details });
});

test.each([
  ["before the deadline is a cancellation", 999, status.CANCELLED],
  ["at the deadline is a timeout", 1_000, status.DEADLINE_EXCEEDED],
])("a server's reset %s", async (_, resetAt, code) => {
  const clock = new ManualClock();
  const now = vi.spyOn(clock, "now").mockReturnValue(0);
  const server = createServer().listen(0, "127.0.0.1");
  server.on("stream", (stream) => {
    // Time passes without firing the timers, as in a blocked process.
    now.mockReturnValue(resetAt);
    stream.close(constants.NGHTTP2_CANCEL);
  });
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const client = new Client(`127.0.0.1:${port}`, credentials.createInsecure());
  onTestFinished(() => {
    client.close();
    server.close();
  });
  const context = { metadata: new Metadata(), clock, deadline: 1_000 };
  const call = startCall(client.getChannel(), rangeCall, { key: Buffer.from("key") }, context);
  await expect(call.answer).rejects.toMatchObject({ code });
});
