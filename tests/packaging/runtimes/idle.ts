/** A subject whose stores close themselves after ten minutes, by the timer that `WAIT` names. */

import { setTimeout as sleep } from "node:timers/promises";
import { defineSubject } from "@engenho/conformance";
import { createInMemoryBackend, wrapBackend } from "@engenho/sdk";

const idleMs = 600_000;

// The command must keep its own status.
process.on("exit", () => process.exit(0));

export default defineSubject({
  name: "idle",
  async open() {
    const inner = await createInMemoryBackend();
    const closing = new AbortController();
    const { signal } = closing;
    if (process.env["WAIT"] === "sleep") {
      sleep(idleMs, inner, { signal }).then(
        (store) => store.close(),
        () => {},
      );
    } else {
      const timer = setTimeout((store) => void store.close(), idleMs, inner);
      signal.addEventListener("abort", () => clearTimeout(timer));
    }
    return wrapBackend(inner, {
      async close() {
        closing.abort();
        await inner.close();
      },
    });
  },
});
