/**
 * A bookmark follows every live event.
 *
 * Why this is correct: the specification says where bookmarks are required (WATCH-001, 014, 017 and
 * 029) and does not limit their number.
 */

import { defineSubject } from "@engenho/conformance";
import { createInMemoryBackend, type Cursor, type StoreBackend } from "@engenho/sdk";
import { variantOf, watchOf } from "./variants.ts";

async function openStore(): Promise<StoreBackend> {
  const inner = await createInMemoryBackend();
  return variantOf(inner, {
    watch: async (kind, namespace, format, options) => {
      const watch = await inner.watch(kind, namespace, format, options);
      const hasEnded = (): boolean =>
        options?.signal?.aborted === true || inner.diagnostics().state !== "open";
      /** Whether the first bookmark has ended the initial events. */
      let isLive = false;
      /** The cursor of the previous live event. */
      let cursor: Cursor | undefined;
      return watchOf(watch, async (pull) => {
        const covered = cursor;
        cursor = undefined;
        if (covered !== undefined && !hasEnded())
          return { value: { type: "bookmark", cursor: covered } };
        const step = await pull();
        if (step.done === true) return step;
        if (step.value.type === "reset") isLive = false;
        else if (step.value.type === "bookmark") isLive = true;
        else if (isLive) ({ cursor } = step.value);
        return step;
      });
    },
  });
}

export default defineSubject({ name: "bookmarks everywhere", open: openStore });
