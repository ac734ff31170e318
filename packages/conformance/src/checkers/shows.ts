/** What a backend shows of others' writes, in its own time. */

import { AssertionError } from "node:assert";
import type { StoreBackend } from "@engenho/sdk";
import { rejection } from "./assertions.ts";
import { hitLimit, patienceMs } from "../runner/patience.ts";

/** Asserts what must hold at once where reads are linearizable, and soon where they are not. */
export async function shows(
  { capabilities }: StoreBackend,
  assertion: () => Promise<void>,
): Promise<void> {
  const isLive = capabilities.reads === "linearizable";
  const end = performance.now() + patienceMs();
  for (let looks = 0; ; looks++) {
    const failure = await rejection(assertion());
    if (failure === undefined) return;
    if (isLive || !(failure.value instanceof AssertionError)) throw failure.value;
    // Time passes unseen while another check holds the event loop.
    if (performance.now() >= end && looks >= 50) hitLimit(failure.value.message);
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
}
