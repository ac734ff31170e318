/** When a mutant counts as killed, and the reason that is reported when it does not. */

import { fail } from "node:assert";
import type { CheckContext, Requirement } from "../../src/index.ts";
import { BackendError } from "@engenho/sdk";
import { expect, test } from "vitest";
import { inMemory } from "../../mutants/subjects/bug.ts";
import { judgeMutant, type Mutant, type MutantOptions } from "../../mutants/index.ts";

/** A mutant whose bug is in `resourceCount`. */
function mutant(parts: Partial<Mutant> = {}): Mutant {
  return {
    id: "a-mutant",
    title: "counts wrongly",
    breaks: ["T-1"],
    make: inMemory((_, reached) => ({ resourceCount: () => (reached(), 1) })),
    ...parts,
  };
}

/** A requirement with the given check. */
function requirement(
  id: string,
  check: (context: CheckContext) => Promise<void> | void,
): Requirement {
  return {
    id,
    level: "MUST",
    profile: "core",
    title: `title of ${id}`,
    check: async (context) => check(context),
  };
}

const counts = ({ backend }: CheckContext): void => {
  if (backend.resourceCount() !== 0) fail("a wrong count");
};
const passing = Array.from({ length: 19 }, (_, index) => requirement(`P-${index}`, () => {}));

/**
 * The faults of a mutant that T-1 checks in this way, in a suite with 19 other requirements that it
 * passes.
 */
async function faultsOf(
  check: (context: CheckContext) => Promise<void> | void,
  parts?: Partial<Mutant>,
  others = passing,
  options?: MutantOptions,
): Promise<readonly string[]> {
  const suite = [requirement("T-1", check), ...others];
  const verdict = await judgeMutant(mutant(parts), suite, options);
  expect(verdict.isKilled).toBe(verdict.faults.length === 0);
  return verdict.faults;
}

test("a named requirement that fails by an assertion kills it", async () => {
  const suite = [requirement("T-1", counts), ...passing];
  expect(await judgeMutant(mutant(), suite)).toMatchObject({
    mutant: "a-mutant",
    isKilled: true,
    kills: [{ id: "T-1", message: "a wrong count" }],
    others: [],
    passed: 19,
    checked: 20,
  });
});

test("a requirement that passes, is skipped or does not apply does not kill it", async () => {
  expect(await faultsOf(() => {})).toEqual(["survives T-1, which passed"]);
  expect(await faultsOf(({ skip }) => skip("no means"))).toEqual(["survives T-1, which skipped"]);
  expect(await faultsOf(counts, { breaks: ["T-1", "T-2"] })).toEqual([
    expect.stringMatching(/names T-2, which does not apply/),
  ]);
});

test("a failure other than an assertion does not kill it", async () => {
  const rejecting = ({ backend }: CheckContext): never => {
    backend.resourceCount();
    throw new BackendError("internal", "no reason");
  };
  expect(await faultsOf(rejecting)).toEqual([expect.stringMatching(/T-1 by rejection, not by/)]);
});

test("a timeout kills only a mutant that hangs", async () => {
  const hanging = async ({ backend }: CheckContext): Promise<void> => {
    backend.resourceCount();
    await new Promise(() => {});
  };
  // Run T-1 alone, so that no other requirement has to meet this timeout.
  const options = { extent: "named", timeoutMs: 1_000 } as const;
  expect(await faultsOf(hanging, {}, [], options)).toEqual([
    expect.stringMatching(/T-1 by timeout, not by/),
  ]);
  expect(await faultsOf(hanging, { hangs: true }, [], options)).toEqual([]);
});

test("a failure does not kill it unless the bug took effect in that check", async () => {
  const elsewhere = requirement("P-reaches", ({ backend }) => void backend.resourceCount());
  const faults = await faultsOf(() => fail("anyway"), {}, [elsewhere, ...passing]);
  expect(faults).toEqual([expect.stringMatching(/T-1 without reaching its bug: anyway/)]);
});

test("the failure message must match the mutant's pattern", async () => {
  expect(await faultsOf(counts, { says: /wrong count/ })).toEqual([]);
  expect(await faultsOf(counts, { says: /wrong name/ })).toEqual([
    expect.stringMatching(/a message that does not match \/wrong name\/: a wrong count/),
  ]);
});

test("other failures must be listed, unless they pass on a second run", async () => {
  const alsoFails = requirement("T-2", counts);
  expect(await faultsOf(counts, {}, [alsoFails, ...passing])).toEqual([
    "also fails T-2, which it does not list: a wrong count",
  ]);
  expect(await faultsOf(counts, { mayFail: ["T-2"] }, [alsoFails, ...passing])).toEqual([]);
  let tries = 0;
  const failsOnce = requirement("T-2", () => {
    if (tries++ === 0) fail("by chance");
  });
  expect(await faultsOf(counts, {}, [failsOnce, ...passing])).toEqual([]);
});

test("a mutant that passes less than 85 % is too crude", async () => {
  const three = Array.from({ length: 3 }, (_, index) => requirement(`F-${index}`, counts));
  const breaks: Mutant["breaks"] = ["T-1", "F-0", "F-1", "F-2"];
  expect(await faultsOf(counts, { breaks }, [...three, ...passing])).toEqual([
    "is too crude: it passes 19 of 23 requirements",
  ]);
});
