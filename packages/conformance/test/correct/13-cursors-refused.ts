/**
 * Cursors are thousands of characters of any script, with line breaks, and no watch ever resumes
 * from one.
 *
 * Why this is correct: cursors are opaque. With `resume: false`, a watch from any cursor starts
 * with a `reset` (WATCH-018).
 */

import { randomInt } from "node:crypto";
import { defineSubject } from "@engenho/conformance";
import { createInMemoryBackend, type Cursor, type StoreBackend } from "@engenho/sdk";
import { variantOf, watchOf } from "./variants.ts";

const characters = ["\n", "\t", " ", '"', "\\", "%", "é", "ж", "語", "🦜", "\u200f", "\u0001"];

function newCursor(): Cursor {
  const text = Array.from({ length: 40 }, () => characters[randomInt(characters.length)]);
  return text.join("").repeat(50) as Cursor;
}

async function openStore(): Promise<StoreBackend> {
  const inner = await createInMemoryBackend({ capabilities: { resume: false } });
  return variantOf(inner, {
    list: async (...request) => ({ ...(await inner.list(...request)), cursor: newCursor() }),
    watch: async (...request) =>
      watchOf(await inner.watch(...request), async (pull) => {
        const step = await pull();
        if (step.done === true || step.value.type === "reset") return step;
        return { value: { ...step.value, cursor: newCursor() } };
      }),
  });
}

export default defineSubject({ name: "cursors refused", open: openStore });
