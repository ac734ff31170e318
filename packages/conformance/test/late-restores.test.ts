/** A server may finish the writes that `close` gave up on after the store has been reopened. */

import {
  BackendError,
  type Capabilities,
  createInMemoryBackend,
  decodeSnapshot,
  type StoreBackend,
  wrapBackend,
} from "@engenho/sdk";
import { expect, test } from "vitest";
import { closeDuringRestore, scenario, verifyAll } from "../src/checks/scenarios/index.ts";
import { step } from "../src/checks/scenarios/step.ts";
import { fakeSubject, runOne } from "./support/fake-backend.ts";

/**
 * Closes a store during a restore, none of whose writes has arrived. They arrive after the
 * reopen, with or without the precondition that the resource is absent.
 */
async function failureOf(sharing: Capabilities["sharing"], isConditional: boolean) {
  let inner: StoreBackend;
  let late: Uint8Array[] = [];
  const closed = (outcome: "none" | "unknown") =>
    Promise.reject(new BackendError("closed", "the backend was closed", { outcome }));
  const reopen = async (): Promise<StoreBackend> => {
    let isClosed = false;
    return wrapBackend(inner, {
      capabilities: { ...inner.capabilities, durability: "process", sharing },
      get: (...args) => (isClosed ? closed("none") : inner.get(...args)),
      watch: () => closed("none"),
      restore(bytes) {
        late = decodeSnapshot(bytes).map(({ envelope }) => envelope);
        return closed("unknown");
      },
      close: async () => void (isClosed = true),
    });
  };
  const open = async (): Promise<StoreBackend> => {
    inner = await createInMemoryBackend();
    return reopen();
  };
  const arrive = step(async () => {
    const options = isConditional ? ({ ifRevision: "absent" } as const) : {};
    await Promise.allSettled(late.map((envelope) => inner.apply("native", envelope, options)));
  });
  const check = scenario(closeDuringRestore(), arrive, verifyAll());
  const { status, message } = await runOne(check, fakeSubject({ open, reopen }));
  return message ?? status;
}

test("a shared store may take them, until each resource is written again", async () => {
  expect(await failureOf("shared", true)).toBe("passed");
});

test("they must not replace a later write that was acknowledged", async () => {
  expect(await failureOf("shared", false)).toMatch(/^(?:get|list) ConfigMap /);
});

test("an exclusive store must not take them", async () => {
  expect(await failureOf("exclusive", true)).toMatch(/should not be listed/);
});
