/** The system clock, which the SDK uses unless it is given another. */

import { createBackend } from "@engenho/sdk";
import { expect, test, vi } from "vitest";
import { body, failure } from "../support.ts";
import { MapDriver } from "../map-driver.ts";

test("uses fake timers that a test installs", async () => {
  const driver = new MapDriver();
  driver.before = () => new Promise(() => {});
  const backend = await createBackend(driver, { name: "test" });
  const write = failure(backend.apply("native", body("a")));
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  try {
    const closed = backend.close();
    await vi.advanceTimersByTimeAsync(10_000);
    await closed;
  } finally {
    vi.useRealTimers();
  }
  expect(await write).toMatchObject({ code: "closed", outcome: "unknown" });
});
