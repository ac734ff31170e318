/** Runs the conformance suite on a mix of memory, a directory and etcd. */

import { requirements } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import { etcd, serverForTests } from "@engenho/testbed";
import { expect, test } from "vitest";

const server = await serverForTests(etcd);

test("etcd is available", ({ skip }) => {
  skip(server === undefined, "there is no etcd");
  expect(server?.name).toBe("etcd");
});

const isSoak = process.env["SOAK"] === "true";

/**
 * Opening, closing, capabilities, external writes and the first five of each profile.
 * scattered.test.ts runs everything in memory.
 */
const onRealParts = /^(CORE-(0[01]|1)|EXT-|[A-Z]+-00[1-5])/;

// Each part is tested at full size in its own package. This run checks that together they behave as
// one store.
if (server !== undefined)
  conformance((await import("../conformance.ts")).default, {
    strict: true,
    seed: Number(process.env["SEED"]),
    full: false,
    thoroughSeconds: 1,
    timeoutMs: 120_000,
    requirements: requirements.filter(
      ({ id, isBroad }) => isSoak || isBroad || onRealParts.test(id),
    ),
  });
