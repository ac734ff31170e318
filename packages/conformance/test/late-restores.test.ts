/** A server may finish the writes of a restore that a close or an abort has cut short. */

import {
  BackendError,
  type Capabilities,
  createInMemoryBackend,
  decodeSnapshot,
  referenceKey,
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
 * store, or with its next list, with or without the precondition that the resource is absent.
 */
async function failureOf(
  code: "closed" | "aborted",
  sharing: Capabilities["sharing"],
  { isConditional = true, arrivesWithList = false, countsUnwritten = false } = {},
) {
  let inner: StoreBackend;
  let late: Uint8Array[] = [];
  let unwritten = new Set<string>();
  const deliver = async () => {
    const options = isConditional ? ({ ifRevision: "absent" } as const) : {};
    const writes = late.splice(0).map((envelope) => inner.apply("native", envelope, options));
    await Promise.allSettled(writes);
  };
  const closed = () => Promise.reject(new BackendError("closed", "the backend was closed"));
  const reopen = async (): Promise<StoreBackend> => {
    let isClosed = false;
    // After an abort, the lists that matter follow the suite's first apply.
    let hasApplied = code === "closed";
    return wrapBackend(inner, {
      capabilities: { ...inner.capabilities, durability: "process", restore: "resumable", sharing },
      get: (...args) => (isClosed ? closed() : inner.get(...args)),
      watch: () => closed(),
      async list(...args) {
        if (arrivesWithList && hasApplied) await deliver();
        return inner.list(...args);
      },
      async apply(...args) {
        const result = await inner.apply(...args);
        hasApplied = true;
        unwritten.delete(referenceKey(result.ref));
        return result;
      },
      resourceCount: () => inner.resourceCount() + (countsUnwritten ? unwritten.size : 0),
      restore(bytes) {
        const entries = decodeSnapshot(bytes);
        late = entries.map(({ envelope }) => envelope);
        unwritten = new Set(entries.map(({ ref }) => referenceKey(ref)));
        return Promise.reject(new BackendError(code, "stopped", { outcome: "unknown" }));
      },
      close: async () => void (isClosed = true),
    });
  };
  const open = async (): Promise<StoreBackend> => {
    inner = await createInMemoryBackend();
    return reopen();
  };
  const interrupt =
    code === "closed" ? closeDuringRestore() : interruptRestore({ by: "abort", count: 8 });
  const check = scenario(interrupt, step(deliver), verifyAll());
  const { status, message } = await runOne(check, fakeSubject({ open, reopen }));
  return message ?? status;
}

describe.each(["closed", "aborted"] as const)("after a restore has rejected with %s", (code) => {
  test("a shared store may take its writes, until each resource is written again", async () => {
    expect(await failureOf(code, "shared")).toBe("passed");
  });

  test("they may arrive while the suite checks what the restore has left", async () => {
    expect(await failureOf(code, "shared", { arrivesWithList: true })).toBe("passed");
  });

  test("a wrong count is found, although writing each resource again corrects it", async () => {
    expect(await failureOf(code, "shared", { countsUnwritten: true })).toMatch(/^resourceCount /);
  });

  test("they must not replace a later write that was acknowledged", async () => {
    // Shrinking has a time limit, so the machine's speed decides which resource is named.
    expect(await failureOf(code, "shared", { isConditional: false })).toMatch(/^(?:get|list) /);
  });

  test("an exclusive store must not take them", async () => {
    expect(await failureOf(code, "exclusive")).toMatch(/should not be listed/);
  });
});
