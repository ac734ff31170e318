/** The suite, over a mix of memory, a directory and an etcd cluster. */

import { requirements } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import { etcd, serverForTests } from "@engenho/testbed";
import { expect, test } from "vitest";

const server = await serverForTests(etcd);

test("there is an etcd to mix in", ({ skip }) => {
  skip(server === undefined, "there is no etcd");
  expect(server?.name).toBe("etcd");
});

const isSoak = process.env["SOAK"] === "true";

/** Beside the lives: opening, closing, claims, other writers, and the first of each profile. scattered.test.ts asks all of a mix in memory. */
const onRealParts = /^(CORE-(0[01]|1)|EXT-|[A-Z]+-00[1-5])/;

// Its parts have their own tests, with full sizes: what is asked here is whether they are one store.
if (server !== undefined)
  conformance((await import("../conformance.ts")).default, {
    seed: Number(process.env["SEED"]),
    full: false,
    thoroughSeconds: 1,
    timeoutMs: 120_000,
    requirements: requirements.filter(
      ({ id, isBroad }) => isSoak || isBroad || onRealParts.test(id),
    ),
  });
