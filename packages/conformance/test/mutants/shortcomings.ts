/** Runs requirements against a subject that should pass all of them. */

import { type Requirement, runSuite, type Subject } from "../../src/index.ts";
import { expect } from "vitest";

/**
 * Returns the requirements that it does not pass, with their messages. Fails if hardly any apply.
 */
export async function shortcomings(
  subject: Subject,
  suite: readonly Requirement[],
): Promise<readonly unknown[]> {
  const { subjects } = await runSuite([subject], suite, {
    seed: 1,
    full: false,
    thoroughSeconds: 1,
  });
  const result = subjects.flatMap(({ requirements }) => requirements);
  expect(result.length).toBeGreaterThan(8);
  return result
    .filter(({ status }) => status !== "passed")
    .map(({ id, status, message }) => [id, status, message]);
}
