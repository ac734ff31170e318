/** Brings a store into the state in which it must be opened anew. */

import type { Capabilities } from "@engenho/sdk";
import { assertRejects } from "../checkers/assertions.ts";
import type { CheckContext } from "../runner/check-context.ts";
import { fixturesOf } from "../fixtures/fixtures.ts";
import type { Subject } from "../runner/subject.ts";

/** Whether a subject has the means. No backend claims that it can fail, so that one without them owes nothing. */
export function canFail(_: Capabilities, subject: Subject): boolean {
  return subject.fail !== undefined;
}

/** Has the system fail, and the store learn of it. */
export async function failStore(context: CheckContext): Promise<void> {
  await context.fail();
  const { backend } = context;
  const { ref, format, body } = fixturesOf(backend).manifest({ name: "lost" });
  await Promise.all([
    assertRejects(backend.apply(format, body), "unavailable", "an apply that the system fails"),
    assertRejects(backend.delete(ref), "unavailable", "a delete behind the apply that has failed"),
  ]);
}
