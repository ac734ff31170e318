/** A resource may have several late writes, and two may cancel out without a trace. */

import {
  BackendError,
  createInMemoryBackend,
  referenceKey,
  type StoreBackend,
  wrapBackend,
} from "@engenho/sdk";
import { expect, test } from "vitest";
import { applyAll, closeDuringWrites, scenario, verifyAll } from "../src/checks/scenarios/index.ts";
import { step } from "../src/checks/scenarios/step.ts";
import { fakeSubject, runOne } from "./support/fake-backend.ts";

type Apply = () => Promise<unknown>;

const closed = (outcome: "none" | "unknown") =>
  Promise.reject(new BackendError("closed", "the backend was closed", { outcome }));

/** The suite probes its first store with a write, which must not reach the store of the check. */
function afterFirstStore(open: () => Promise<StoreBackend>): () => Promise<StoreBackend> {
  let opens = 0;
  return async () => {
    const store = await open();
    if (opens++ > 0) return store;
    return wrapBackend(await createInMemoryBackend(), { capabilities: store.capabilities });
  };
}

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
  const { status, message } = await runOne(
    check,
    fakeSubject({ open: afterFirstStore(open), reopen }),
  );
  expect(message ?? status).toBe("passed");
  expect(chains).not.toEqual([]);
});

/**
 * Closes a shared store during many writes to few resources, and cuts every one of them short.
 * `afterReopen` gets the applies of each resource, and returns the verbs of the next handle.
 */
async function failureOf(
  afterReopen: (inner: StoreBackend, applies: Map<string, Apply[]>) => Partial<StoreBackend>,
) {
  const inner = await createInMemoryBackend();
  const scratch = await createInMemoryBackend();
  const capabilities = { ...inner.capabilities, durability: "process", sharing: "shared" } as const;
  const applies = new Map<string, Apply[]>();
  let isClosing = false;
  const open = async () =>
    wrapBackend(inner, {
      capabilities,
      get: (...args) => (isClosing ? closed("none") : inner.get(...args)),
      watch: () => closed("none"),
      async apply(format, body, options) {
        if (!isClosing) return inner.apply(format, body, options);
        const key = referenceKey((await scratch.apply(format, body)).ref);
        applies.set(key, [...(applies.get(key) ?? []), () => inner.apply(format, body)]);
        return closed("unknown");
      },
      delete: () => closed("unknown"),
      close: async () => {},
    });
  const reopen = async () => wrapBackend(inner, { capabilities, ...afterReopen(inner, applies) });
  const startClosing = step(async () => void (isClosing = true));
  const check = scenario(startClosing, closeDuringWrites({ count: 90 }), verifyAll());
  const { status, message } = await runOne(
    check,
    fakeSubject({ open: afterFirstStore(open), reopen }),
  );
  return message ?? status;
}

test("a list may show one of two late applies, and the next read the other", async () => {
  let arrived = 0;
  const failure = await failureOf((inner, applies) => ({
    async apply(...args) {
      applies.clear();
      return inner.apply(...args);
    },
    async list(...args) {
      // The first apply arrives last, so the suite must remember more than the newest.
      const chains = [...applies.values()].filter((chain) => chain.length > 1);
      applies.clear();
      for (const chain of chains) await chain.at(-1)?.();
      const listed = await inner.list(...args);
      for (const chain of chains) await chain[0]?.();
      arrived += chains.length;
      return listed;
    },
  }));
  expect(failure).toBe("passed");
  expect(arrived).toBeGreaterThan(0);
});

test("a wrong count is found, although resources have several late writes", async () => {
  const failure = await failureOf((inner, applies) => ({
    async apply(...args) {
      const result = await inner.apply(...args);
      applies.delete(referenceKey(result.ref));
      return result;
    },
    resourceCount: () => inner.resourceCount() + applies.size,
  }));
  expect(failure).toMatch(/^resourceCount /);
});
