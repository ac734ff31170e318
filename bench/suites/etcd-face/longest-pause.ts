/** Measures an interruption with a real gRPC client, so that its back-off counts. */

import { setTimeout as sleep } from "node:timers/promises";
import { Client, credentials, Metadata } from "@grpc/grpc-js";
import { putMethod } from "../../../packages/etcd-face/src/protocol/messages.ts";

/** Writes do not wait for each other, because etcd takes seconds to fail one that it has lost. */
const writeEveryMs = 25;
const maxPauseMs = 60_000;

/** Resolves to the longest time between two acknowledged writes, in seconds. */
export async function longestPause(url: string, interrupt: () => Promise<void>): Promise<number> {
  const client = new Client(new URL(url).host, credentials.createInsecure());
  let sent = 0;
  let newestAcknowledged = 0;
  let acknowledgedAt = performance.now();
  let longestMs = 0;
  const write = (): void => {
    const number = ++sent;
    const key = `/registry/leases/default/writer-${number % 100}`;
    client.makeUnaryRequest(
      putMethod.path,
      (value: Buffer) => Buffer.from(putMethod.request.encode({ key, value })),
      (response) => response,
      Buffer.from(`${number}`),
      // As etcd's own client does.
      new Metadata({ waitForReady: true }),
      (error) => {
        if (error !== null) return;
        longestMs = Math.max(longestMs, performance.now() - acknowledgedAt);
        acknowledgedAt = performance.now();
        newestAcknowledged = Math.max(newestAcknowledged, number);
      },
    );
  };
  const untilNewWritesSucceed = async (): Promise<void> => {
    for (const wanted = sent + 10; newestAcknowledged < wanted; await sleep(writeEveryMs))
      if (performance.now() - acknowledgedAt > maxPauseMs)
        throw new Error(`${url} accepts no write`);
  };
  const timer = setInterval(write, writeEveryMs);
  try {
    await untilNewWritesSucceed();
    longestMs = 0;
    await interrupt();
    await untilNewWritesSucceed();
    return longestMs / 1_000;
  } finally {
    clearInterval(timer);
    client.close();
  }
}
