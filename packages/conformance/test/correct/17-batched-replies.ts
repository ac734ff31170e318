/**
 * Answers are delayed and delivered in batches, in reverse order.
 *
 * Why this is correct: CORE-052 orders the effects of writes, not their answers.
 */

import { defineSubject } from "@engenho/conformance";
import { createInMemoryBackend, type StoreBackend } from "@engenho/sdk";
import { variantOf } from "./variants.ts";

async function openStore(): Promise<StoreBackend> {
  const inner = await createInMemoryBackend();
  let due: (() => void)[] = [];
  const emitAll = (): void => {
    const answers = due.reverse();
    due = [];
    for (const answer of answers) answer();
  };
  const emitLater = (answer: () => void): void => {
    if (due.push(answer) === 1) setTimeout(emitAll, 2);
  };
  const late = <T>(answer: Promise<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      answer.then(
        (value) => emitLater(() => resolve(value)),
        (error: unknown) => emitLater(() => reject(error)),
      );
    });
  return variantOf(inner, {
    apply: (...request) => late(inner.apply(...request)),
    get: (...request) => late(inner.get(...request)),
    list: (...request) => late(inner.list(...request)),
    delete: (...request) => late(inner.delete(...request)),
    watch: (...request) => late(inner.watch(...request)),
    snapshot: (...request) => late(inner.snapshot(...request)),
    restore: (...request) => late(inner.restore(...request)),
    close: () => late(inner.close()),
  });
}

export default defineSubject({ name: "answers by the batch", open: openStore });
