/** Steps in which a driver that batches its writes gets conflicts and successes in one batch. */

import { BackendError, referenceKey, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { assert, rejection } from "../../assertions.ts";
import { plural } from "../plural.ts";
import type { Random } from "../random.ts";
import { describeReference } from "../references.ts";
import type { Scenario, Write } from "../scenario.ts";
import { sizedStep, type Step } from "../step.ts";
import { useHandle, verifyGets } from "../verify.ts";

/** A write, and the handle that makes it. */
export interface Contender {
  readonly write: Write;
  readonly by: StoreBackend;
}

/**
 * Two handles start their conditional writes in one tick. Both write every third resource, where
 * only the system can find the conflict. Each of the others has one writer, which must succeed.
 */
export function raceTwoBatches({ rounds }: { readonly rounds: number }): Step {
  return sizedStep(rounds, async (scenario, random, size) => {
    const refs = batchedRefs(scenario, 9);
    if (!refs.every((ref) => hasEveryPrecondition(scenario, ref)))
      return scenario.skipStep("a kind that supports preconditions");
    scenario.record(
      `open a second handle; write ${refs.length} resources at once with ifRevision, every third through both handles, ${plural(size, "time")}`,
    );
    const handles = [scenario.backend, await openSecondHandle(scenario)] as const;
    for (let round = 0; round < size; round++) await raceBatch(scenario, random, handles, refs);
  });
}

export function batchedRefs({ population }: Scenario, length: number): ResourceRef[] {
  return Array.from({ length }, (_, index) => ({
    ...population.places[0],
    name: `batched-${index}`,
  }));
}

export function hasEveryPrecondition(scenario: Scenario, ref: ResourceRef): boolean {
  return (["create", "replace", "delete"] as const).every((verb) => scenario.supports(verb, ref));
}

export async function openSecondHandle(scenario: Scenario): Promise<StoreBackend> {
  const opening = scenario.instance.openAgain();
  const second = await scenario.awaitLongCall("opening a second handle", opening);
  scenario.others.push(second);
  return second;
}

/** One round of {@link raceTwoBatches}. */
export async function raceBatch(
  scenario: Scenario,
  random: Random,
  [first, second]: readonly [StoreBackend, StoreBackend],
  refs: readonly ResourceRef[],
): Promise<void> {
  const races = refs.map((ref, index) => {
    const writers = [[first, second], [first], [second]][index % 3] ?? [];
    return writers.map((by) => ({ write: scenario.change(random, ref, 0.3), by }));
  });
  await raceWrites(scenario, races);
  for (const handle of [first, second]) {
    await useHandle(scenario, handle);
    await verifyGets(scenario, refs);
  }
}

/**
 * Starts all writes in one tick, each with its resource's current revision as `ifRevision`. The
 * writes of one race are for one resource, and exactly one of them must succeed.
 */
export async function raceWrites(
  scenario: Scenario,
  races: readonly (readonly Contender[])[],
): Promise<void> {
  const running = races.map((contenders) =>
    Promise.all(
      contenders.map(async ({ write, by }) => {
        const present = scenario.model.present.get(referenceKey(write.ref));
        const call = scenario.issue(write, { ifRevision: present?.revision ?? "absent" }, by);
        return { write, call, by, rejected: await rejection(call) };
      }),
    ),
  );
  const company = races.length > 1 ? ", made together with writes of other resources" : "";
  const winners = [];
  for (const [index, settled] of running.entries()) {
    const ref = races[index]?.[0]?.write.ref as ResourceRef;
    const what = `the conditional writes of ${describeReference(ref)}${company}`;
    const calls = await scenario.awaitLongCall(what, settled, races.length);
    // Any other error is left to `expect`, which reports it as that write's failure.
    const others = calls.filter(({ rejected }) => !isLostRace(rejected?.value));
    assert(
      others.length === 1 || others.some(({ rejected }) => rejected !== undefined),
      `${what}: exactly one of ${calls.length} should succeed, but ${others.length} did`,
    );
    winners.push(...others);
  }
  for (const { write, call, by } of winners) await scenario.expect(write, call, undefined, by);
}

function isLostRace(error: unknown): boolean {
  return BackendError.is(error, "conflict") || BackendError.is(error, "not_found");
}
