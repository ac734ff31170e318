import { setTimeout as sleep } from "node:timers/promises";
import { createInMemoryBackend, wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { runRounds } from "../src/faults/index.ts";

test("a watch that is slow to open is not blamed for the writes that its replay covers", async () => {
  const store = await createInMemoryBackend();
  const slow = wrapBackend(store, {
    async watch(kind, namespace, format, options) {
      await sleep(200);
      return await store.watch(kind, namespace, format, options);
    },
  });
  const { rounds } = await runRounds(
    [{ name: "none", strike: async () => {} }],
    { system: {}, healthy: async () => {}, handles: [slow] },
    { seed: 1, minutes: 0 },
  );
  expect(rounds).toMatchObject([{ violations: [] }]);
});
