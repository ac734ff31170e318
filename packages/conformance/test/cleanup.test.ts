/** Stores outside the suite's directories are removed by their subject. */

import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import inMemory from "../subjects/in-memory.ts";
import { runAll, requirement } from "./support/fake-backend.ts";

test("each store is cleaned up once, after its close, also where the check fails", async () => {
  const stores = new Map<string, Awaited<ReturnType<typeof inMemory.open>>>();
  const states: unknown[] = [];
  const check = requirement("T-1", async (context) => {
    await (await context.openAnother()).discard();
    throw new Error("wrong");
  });
  await runAll([check], {
    name: "elsewhere",
    open: async (context) => {
      const store = await inMemory.open(context);
      stores.set(context.directory, store);
      return store;
    },
    cleanup: async ({ directory }) => void states.push(stores.get(directory)?.diagnostics().state),
  });
  expect(states).toEqual(["closed", "closed", "closed"]);
});

test("a cleanup that fails is named", async () => {
  const subject = { ...inMemory, cleanup: () => Promise.reject(new Error("in use")) };
  const { requirements } = await runAll([requirement("T-1", async () => {})], subject);
  expect(requirements).toMatchObject([{ status: "failed", message: "cleanup() failed: in use" }]);
});

test("no open creates a store again after its cleanup", async () => {
  const present = new Set<string>();
  const open: typeof inMemory.open = async (context) => {
    await setImmediate();
    present.add(context.directory);
    return await inMemory.open(context);
  };
  const check = requirement("T-1", async (context) => {
    const store = await context.openAnother();
    const running = store.openAgain();
    await store.abandon();
    await Promise.allSettled([running, store.openAgain()]);
  });
  const cleanup = async ({ directory }: { directory: string }) => void present.delete(directory);
  await runAll([check], { name: "elsewhere", open, reopen: open, cleanup });
  expect(present).toEqual(new Set());
});
