/** A server may finish the writes of a restore that a close or an abort has cut short. */

import {
  BackendError,
  type Capabilities,
  createInMemoryBackend,
  decodeSnapshot,
  type StoreBackend,
  wrapBackend,
} from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import {
  closeDuringRestore,
  interruptRestore,
  scenario,
  verifyAll,
} from "../src/checks/scenarios/index.ts";
import { step } from "../src/checks/scenarios/step.ts";
import { fakeSubject, runOne } from "./support/fake-backend.ts";

/**
 * Interrupts a restore, none of whose writes has arrived. They arrive after the suite has read the
 * store, with or without the precondition that the resource is absent.
 */
async function failureOf(
  code: "closed" | "aborted",
  sharing: Capabilities["sharing"],
  isConditional: boolean,
) {
  let inner: StoreBackend;
  let late: Uint8Array[] = [];
  const closed = () => Promise.reject(new BackendError("closed", "the backend was closed"));
  const reopen = async (): Promise<StoreBackend> => {
    let isClosed = false;
    return wrapBackend(inner, {
      capabilities: { ...inner.capabilities, durability: "process", restore: "resumable", sharing },
      get: (...args) => (isClosed ? closed() : inner.get(...args)),
      watch: () => closed(),
      restore(bytes) {
        late = decodeSnapshot(bytes).map(({ envelope }) => envelope);
        return Promise.reject(new BackendError(code, "stopped", { outcome: "unknown" }));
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
  const interrupt =
    code === "closed" ? closeDuringRestore() : interruptRestore({ by: "abort", count: 8 });
  const check = scenario(interrupt, arrive, verifyAll());
  const { status, message } = await runOne(check, fakeSubject({ open, reopen }));
  return message ?? status;
}

describe.each(["closed", "aborted"] as const)("after a restore has rejected with %s", (code) => {
  test("a shared store may take its writes, until each resource is written again", async () => {
    expect(await failureOf(code, "shared", true)).toBe("passed");
  });

  test("they must not replace a later write that was acknowledged", async () => {
    // Shrinking has a time limit, so the machine's speed decides which resource is named.
    expect(await failureOf(code, "shared", false)).toMatch(/^(?:get|list) /);
  });

  test("an exclusive store must not take them", async () => {
    expect(await failureOf(code, "exclusive", true)).toMatch(/should not be listed/);
  });
});
