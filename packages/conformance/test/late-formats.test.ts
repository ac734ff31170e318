/** A late write of a restore may change only the stored format, which most reads do not show. */

import { BackendError, createInMemoryBackend, decodeSnapshot, wrapBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { applyAll, interruptRestore, scenario, verifyAll } from "../src/checks/scenarios/index.ts";
import { fakeSubject, runOne } from "./support/fake-backend.ts";

/** Such writes arrive with the first list after the next apply. The other writes are lost. */
async function open() {
  const inner = await createInMemoryBackend();
  const late: Uint8Array[] = [];
  const due: Uint8Array[] = [];
  return wrapBackend(inner, {
    capabilities: { ...inner.capabilities, restore: "resumable", sharing: "shared" },
    async restore(bytes) {
      for (const { ref, envelope } of decodeSnapshot(bytes)) {
        const old = await inner.get(ref, "json").catch(() => undefined);
        if (old !== undefined && Buffer.from(envelope).includes(Buffer.from(old.body)))
          late.push(envelope);
      }
      throw new BackendError("aborted", "stopped", { outcome: "unknown" });
    },
    apply(...args) {
      due.push(...late.splice(0));
      return inner.apply(...args);
    },
    async list(...args) {
      for (const envelope of due.splice(0)) await inner.apply("native", envelope);
      return inner.list(...args);
    },
  });
}

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  "its revision is not taken for an old one, with seed %i",
  async (seed) => {
    const check = scenario(applyAll(), interruptRestore({ by: "abort", count: 8 }), verifyAll());
    const { status, message } = await runOne(check, fakeSubject({ open }), { seed });
    expect(message ?? status).toBe("passed");
  },
);
