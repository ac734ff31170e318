/** The SDK sets no time limit on an open, so the example needs its own. */

import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { createRedisBackend } from "../src/backend.ts";

test("an open fails if the server never answers", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  await using silent = createServer((socket) => {
    socket.on("error", () => {});
    socket.once("data", () => vi.advanceTimersByTime(60_000));
  });
  await once(silent.listen(0, "127.0.0.1"), "listening");
  const server = { host: "127.0.0.1", port: (silent.address() as AddressInfo).port };

  const opening = createRedisBackend({ server, store: "shop" });

  await expect(opening).rejects.toMatchObject({ code: "unavailable", retryable: true });
});
