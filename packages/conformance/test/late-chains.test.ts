/** Two late writes to one resource may cancel out, and leave no sign that they have arrived. */

import { BackendError, createInMemoryBackend, referenceKey, wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { applyAll, closeDuringWrites, scenario, verifyAll } from "../src/checks/scenarios/index.ts";
import { step } from "../src/checks/scenarios/step.ts";
import { fakeSubject, runOne } from "./support/fake-backend.ts";

const closed = (outcome: "none" | "unknown") =>
  Promise.reject(new BackendError("closed", "the backend was closed", { outcome }));

test("a list may show a resource between a late apply and its late delete", async () => {
  const inner = await createInMemoryBackend();
  const scratch = await createInMemoryBackend();
  const capabilities = { ...inner.capabilities, durability: "process", sharing: "shared" } as const;
  let isClosing = false;
  // The first delete of a resource arrives at once. A later apply and delete make a chain.
  const deleted = new Set<string>();
  const applies = new Map<string, () => Promise<unknown>>();
  const chains: { apply: () => Promise<unknown>; remove: () => Promise<unknown> }[] = [];
  let queue = Promise.resolve();
  const inOrder = async (work: () => Promise<void>) => {
    queue = queue.then(work);
    await queue;
    return closed("unknown");
  };
  const open = async () =>
    wrapBackend(inner, {
      capabilities,
      get: (...args) => (isClosing ? closed("none") : inner.get(...args)),
      watch: () => closed("none"),
      apply(format, body, options) {
        if (!isClosing) return inner.apply(format, body, options);
        return inOrder(async () => {
          const key = referenceKey((await scratch.apply(format, body)).ref);
          if (deleted.has(key)) applies.set(key, () => inner.apply(format, body));
        });
      },
      delete: (ref) =>
        inOrder(async () => {
          const key = referenceKey(ref);
          const apply = applies.get(key);
          if (apply !== undefined) chains.push({ apply, remove: () => inner.delete(ref) });
          if (!deleted.has(key)) await inner.delete(ref);
          deleted.add(key);
        }),
      close: () => queue,
    });
  const reopen = async () => {
    let hasWritten = false;
    return wrapBackend(inner, {
      capabilities,
      apply(...args) {
        hasWritten = true;
        return inner.apply(...args);
      },
      async list(...args) {
        const chain = hasWritten ? undefined : chains[0];
        await chain?.apply();
        const listed = await inner.list(...args);
        await chain?.remove();
        return listed;
      },
    });
  };
  const startClosing = step(async () => void (isClosing = true));
  const check = scenario(applyAll(), startClosing, closeDuringWrites({ count: 90 }), verifyAll());
  const { status, message } = await runOne(check, fakeSubject({ open, reopen }));
  expect(message ?? status).toBe("passed");
  expect(chains).not.toEqual([]);
});
