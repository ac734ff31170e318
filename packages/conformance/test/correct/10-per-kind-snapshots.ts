/**
 * A snapshot reads its kinds at two different moments. A restore writes one resource at a time,
 * last kind first, and readers see each step.
 *
 * Why this is correct: it declares `snapshot: "per-kind"` (SNAP-017) and `restore: "resumable"`, so
 * SNAP-018 does not apply.
 */

import { setImmediate as turn } from "node:timers/promises";
import { defineSubject } from "@engenho/conformance";
import {
  BackendError,
  createBackend,
  decodeSnapshot,
  type Driver,
  encodeSnapshot,
  type StoreBackend,
} from "@engenho/sdk";
import { variantOf } from "./variants.ts";

const driver: Driver = {
  load: async () => ({ entries: [] }),
  put: () => turn(),
  remove: () => turn(),
  close: async () => {},
  restoreOrder: ({ kind }) => -(kind.codePointAt(0) ?? 0),
  maxConcurrentWrites: 1,
};

async function openStore(): Promise<StoreBackend> {
  const inner = await createBackend(driver, {
    name: "kind-after-kind",
    capabilities: { snapshot: "per-kind" },
  });
  return variantOf(inner, {
    async snapshot(options) {
      const first = await inner.snapshot(options);
      await turn();
      let second = first;
      try {
        second = await inner.snapshot(options);
      } catch (error) {
        // The store was open when the call began.
        if (!BackendError.is(error, "closed")) throw error;
      }
      const isEarly = (kind: string): boolean => kind.length % 2 === 0;
      return encodeSnapshot([
        ...decodeSnapshot(first).filter(({ ref }) => isEarly(ref.kind)),
        ...decodeSnapshot(second).filter(({ ref }) => !isEarly(ref.kind)),
      ]);
    },
  });
}

export default defineSubject({ name: "kind after kind", open: openStore });
