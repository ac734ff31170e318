/** A response that takes longer than the time limit, on fake timers. */

import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import { onProgress } from "@engenho/sdk/internal";
import { settled } from "@engenho/testbed";
import { expect, onTestFinished, test, vi } from "vitest";
import { ApiClient } from "../src/api/api-client.ts";
import { listen } from "./proxy.ts";

const timeoutMs = 10_000;

test.for([
  { pauseMs: 0, result: { text: "x".repeat(100) } },
  { pauseMs: timeoutMs, result: { code: "timeout" } },
])("the time limit counts only silence, here of $pauseMs ms", async ({ pauseMs, result }) => {
  const server = createServer();
  const client = new ApiClient({ address: `http://${await listen(server)}` }, timeoutMs);
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => {
    vi.useRealTimers();
    client.close();
  });
  const sent = client.send({ path: "jobs" }).catch((error: unknown) => error);
  const [, response] = (await once(server, "request")) as [unknown, ServerResponse];
  for (let part = 0; part < 100; part++) {
    response.write("x");
    await settled();
    vi.advanceTimersByTime(timeoutMs / 50);
  }
  vi.advanceTimersByTime(pauseMs);
  response.end();
  expect(await sent).toMatchObject(result);
});

test("the data of a response extends the SDK's time limit", async () => {
  const server = createServer();
  const client = new ApiClient({ address: `http://${await listen(server)}` }, 60_000);
  onTestFinished(() => client.close());
  const { signal } = new AbortController();
  const reported = vi.fn<() => void>();
  onProgress(signal, reported);
  const sent = client.send({ path: "jobs", signal });
  const [, response] = (await once(server, "request")) as [unknown, ServerResponse];
  expect(reported).not.toHaveBeenCalled();
  response.end("x");
  await sent;
  expect(reported).toHaveBeenCalled();
});
