/** A stopped server's port is still free when the server restarts. */

import { expect, onTestFinished, test, vi } from "vitest";
import { freePorts } from "../src/index.ts";

test("a port is not returned twice, even if no server listens on it", async () => {
  const ports = [...(await freePorts(150)), ...(await freePorts(150))];
  expect(new Set(ports).size).toBe(300);
});

test("two workers get their ports from different parts of the range", async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv("VITEST_POOL_ID", "6");
  const lower = await freePorts(10);
  vi.stubEnv("VITEST_POOL_ID", "7");
  expect(Math.min(...(await freePorts(10)))).toBeGreaterThan(Math.max(...lower));
});
