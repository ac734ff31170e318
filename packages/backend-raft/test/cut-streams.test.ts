/**
 * Responses that are cut off, and servers that are not etcd. The outcome is unknown and the error
 * is retryable.
 */

import { constants, createServer, type ServerHttp2Stream } from "node:http2";
import type { AddressInfo } from "node:net";
import { ManualClock } from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";
import { EtcdClient } from "../src/etcd/etcd-client.ts";
import { etcdError } from "../src/etcd/etcd-error.ts";
import { rangeCall } from "../src/etcd/messages.ts";
import { WatchFeed } from "../src/watch-feed.ts";
import { layoutOf } from "../src/layout.ts";
import { passFailures, pauseMs, silentMs } from "./by-clock.ts";

const head = { ":status": 200, "content-type": "application/grpc" };

/** A server that speaks gRPC until its response is due. */
async function clientOf(answer: (stream: ServerHttp2Stream) => void) {
  const server = createServer();
  const asked: ServerHttp2Stream[] = [];
  server.on("stream", (stream: ServerHttp2Stream) => {
    asked.push(stream);
    stream.on("error", () => {});
    stream.resume();
    answer(stream);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  const clock = new ManualClock();
  const client = new EtcdClient({
    endpoints: [`http://127.0.0.1:${port}`],
    timeoutMs: 2.5 * pauseMs,
    clock,
  });
  onTestFinished(async () => {
    await client.close();
    await new Promise((resolve) => server.close(resolve));
  });
  return { client, clock, asked };
}

const ends = {
  "ends without a status": (stream: ServerHttp2Stream) => {
    stream.respond(head);
    stream.end();
  },
  "ends in trailers without a status": (stream: ServerHttp2Stream) => {
    stream.respond(head, { waitForTrailers: true });
    stream.on("wantTrailers", () => stream.sendTrailers({ "x-other": "1" }));
    stream.end();
  },
  "ends in headers without a status": (stream: ServerHttp2Stream) =>
    stream.respond(head, { endStream: true }),
  "fails within": (stream: ServerHttp2Stream) => stream.close(constants.NGHTTP2_INTERNAL_ERROR),
  "breaks the protocol": (stream: ServerHttp2Stream) =>
    stream.close(constants.NGHTTP2_PROTOCOL_ERROR),
  "is overloaded": (stream: ServerHttp2Stream) => stream.close(constants.NGHTTP2_ENHANCE_YOUR_CALM),
  "goes with its connection": (stream: ServerHttp2Stream) => stream.session?.destroy(),
};

test.each(Object.entries(ends))("a stream that %s is a lost connection", async (how, end) => {
  const { client, clock, asked } = await clientOf(end);
  const lost = { code: "unavailable", outcome: "unknown", retryable: true };
  const { pointer: key } = layoutOf("test");
  const received = async (answer: Promise<unknown>): Promise<unknown> =>
    etcdError(await answer.catch((error: unknown) => error));
  expect(await received(client.callAtMostOnce(rangeCall, { key }))).toMatchObject(lost);
  // A call that may have taken effect is never sent again.
  expect(asked).toHaveLength(1);
  const answer = received(client.retryingCall(rangeCall, { key }));
  await passFailures(clock, 2);
  expect(await answer).toMatchObject(lost);
  expect(asked).toHaveLength(1 + 3);
  const range = { key, rangeEnd: key };
  const watch = received(new WatchFeed(client).follow(range, 1n, new AbortController().signal));
  if (how === "ends without a status") {
    // Only the member's half of the stream ended, which raises no event, so the liveness check
    // detects it.
    await clock.due(silentMs);
    await clock.move(6 * silentMs);
  }
  expect(await watch).toMatchObject(lost);
});

test("the response of a server that is not etcd is quoted in the error", async () => {
  const { client } = await clientOf((stream) => stream.close(constants.NGHTTP2_PROTOCOL_ERROR));
  const answer = client.callAtMostOnce(rangeCall, { key: layoutOf("test").pointer });
  const error = etcdError(await answer.catch((thrown: unknown) => thrown));
  const received = "the call ended without a response from etcd: Received RST_STREAM with code 1";
  expect(error).toMatchObject({ reason: received });
});
