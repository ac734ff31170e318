/** Puts a store into the failed state. */

import { assertRejects } from "../checks/assertions.ts";
import { fixturesOf } from "../checks/fixtures/fixtures.ts";
import type { Context } from "../stores/context.ts";

/** Makes the system fail, and makes a write so that the store notices. */
export async function failStore(context: Context): Promise<void> {
  await context.fail();
  const { backend } = context;
  const { ref, format, body } = fixturesOf(backend).manifest({ name: "lost" });
  await Promise.all([
    assertRejects(backend.apply(format, body), "unavailable", "an apply on a failed system"),
    assertRejects(backend.delete(ref), "unavailable", "a delete queued after the failed apply"),
  ]);
}
