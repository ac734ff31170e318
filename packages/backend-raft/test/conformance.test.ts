/** Runs the conformance suite on a real three-member cluster. */

import { conformance } from "@engenho/conformance/vitest";
import { etcd, serverForTests } from "@engenho/testbed";
import { expect, test, vi } from "vitest";

// No member is killed here, so skip fsync: the suite's hundreds of copies would wait for a busy
// disk.
vi.stubEnv("ETCD_UNSAFE_NO_FSYNC", "true");

const server = await serverForTests(etcd);

test("etcd is available for the suite", ({ skip }) => {
  skip(server === undefined, "there is no etcd");
  expect(server?.name).toBe("etcd");
});

// Each call goes to real processes, which are slow on a busy machine.
if (server !== undefined)
  conformance((await import("../conformance.ts")).default, {
    strict: true,
    seed: Number(process.env["SEED"]),
    timeoutMs: 120_000,
    quick: process.env["SOAK"] !== "true",
  });
