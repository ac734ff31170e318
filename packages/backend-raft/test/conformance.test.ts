/** The suite, over a real cluster of three. */

import { conformance } from "@engenho/conformance/vitest";
import { etcd, serverForTests } from "@engenho/testbed";
import { expect, test, vi } from "vitest";

// No member is ended here, and the suite's hundreds of copies would wait for a disk that other tests keep busy.
vi.stubEnv("ETCD_UNSAFE_NO_FSYNC", "true");

const server = await serverForTests(etcd);

test("there is an etcd to judge it on", ({ skip }) => {
  skip(server === undefined, "there is no etcd");
  expect(server?.name).toBe("etcd");
});

// Each call goes to a cluster of real processes, which a busy machine lets wait.
if (server !== undefined)
  conformance((await import("../conformance.ts")).default, {
    seed: Number(process.env["SEED"]),
    timeoutMs: 120_000,
    thoroughSeconds: process.env["SOAK"] === "true" ? undefined : 3,
  });
