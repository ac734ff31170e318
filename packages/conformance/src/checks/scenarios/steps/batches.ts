/** A step in which a driver that batches its writes gets conflicts and successes in one batch. */

import { BackendError, referenceKey } from "@engenho/sdk";
import { assert, rejection } from "../../assertions.ts";
import { plural } from "../plural.ts";
import { describeReference } from "../references.ts";
import { sizedStep, type Step } from "../step.ts";
import { useHandle, verifyGets } from "../verify.ts";

const resources = 9;

/**
 * Two handles start their conditional writes in one tick. Both write every third resource, where
 * only the system can find the conflict. Each of the others has one writer, which must succeed.
 */
export function raceTwoBatches({ rounds }: { readonly rounds: number }): Step {
  return sizedStep(rounds, async (scenario, random, size) => {
    const refs = Array.from({ length: resources }, (_, index) => ({
      ...scenario.population.places[0],
      name: `batched-${index}`,
    }));
    const verbs = ["create", "replace", "delete"] as const;
    if (!refs.every((ref) => verbs.every((verb) => scenario.supports(verb, ref))))
      return scenario.skipStep("a kind that supports preconditions");
    scenario.record(
      `open a second handle; write ${resources} resources at once with ifRevision, every third through both handles, ${plural(size, "time")}`,
    );
    const first = scenario.backend;
    const second = await scenario.awaitLongCall(
      "opening a second handle",
      scenario.instance.openAgain(),
    );
    scenario.others.push(second);
    for (let round = 0; round < size; round++) {
      const races = refs.map((ref, index) => {
        const ifRevision = scenario.model.present.get(referenceKey(ref))?.revision ?? "absent";
        const writers = [[first, second], [first], [second]][index % 3] ?? [];
        const calls = writers.map(async (by) => {
          const write = scenario.change(random, ref, 0.3);
          const call = scenario.issue(write, { ifRevision }, by);
          return { write, call, by, rejected: await rejection(call) };
        });
        return { ref, settled: Promise.all(calls) };
      });
      const winners = [];
      for (const { ref, settled } of races) {
        const what = `the conditional writes of ${describeReference(ref)}, made together with writes of other resources`;
        const calls = await scenario.awaitCall(what, settled);
        // Any other error is left to `expect`, which reports it as that write's failure.
        const others = calls.filter(({ rejected }) => !isLostRace(rejected?.value));
        assert(
          others.length === 1 || others.some(({ rejected }) => rejected !== undefined),
          `${what}: exactly one of ${calls.length} should succeed, but ${others.length} did`,
        );
        winners.push(...others);
      }
      for (const { write, call, by } of winners) await scenario.expect(write, call, undefined, by);
      for (const handle of [first, second]) {
        await useHandle(scenario, handle);
        await verifyGets(scenario, refs);
      }
    }
  });
}

function isLostRace(error: unknown): boolean {
  return BackendError.is(error, "conflict") || BackendError.is(error, "not_found");
}
