/** Steps for the optional features: `kinds()`, selectors, pages and positions. */

import { referenceKey, type ResourceRef } from "@engenho/sdk";
import { assert, assertEqual } from "../../assertions.ts";
import { recordWatch } from "../../watch-recorder.ts";
import { warnOfWatchPositions, warnOfWrongPast } from "../position-warnings.ts";
import { runStep, sizedStep, type Step, step } from "../step.ts";
import { crashAndRecover, reopen } from "./reopening.ts";

/** Compares `kinds()` with the model. */
export function verifyKinds(): Step {
  return step(async (scenario) => {
    if (scenario.backend.kinds === undefined) return scenario.skipStep("a kinds() method");
    scenario.record("call kinds()");
    const expected = [...new Set(scenario.model.refs().map(({ kind }) => kind))].sort();
    assertEqual(
      await scenario.awaitCall("kinds", scenario.backend.kinds()),
      expected,
      "the result of kinds()",
    );
  });
}

/** Lists in pages of `limit` items, with and without label selectors. */
export function listInPages({ limit = 1 }: { readonly limit?: number } = {}): Step {
  return sizedStep(limit, async (scenario, _, size) => {
    const { backend, bodies, model } = scenario;
    const [place] = scenario.population.places;
    scenario.record(`list in pages of ${size}, with and without label selectors`);
    const labelled = bodies.acceptsAnyText
      ? ["x-1", "x-2", "x-3"].map((name) => ({ ...place, name }))
      : [];
    for (const ref of labelled)
      await scenario.apply(bodies.document(ref, "yaml", "{}", { chosen: ref.name }));
    const all = model.listed(place.kind).map(({ entry }) => entry.ref);
    const cases = [
      [{}, all],
      [{ labelSelector: "chosen" }, labelled],
      [{ labelSelector: "chosen in (x-2, x-3),chosen!=x-2,!other" }, labelled.slice(2)],
    ] as const;
    for (const [selector, expected] of cases)
      for (let from = 0; from <= expected.length; from += size) {
        const options = {
          ...selector,
          limit: size,
          ...(from > 0 && { after: expected[from - 1] as ResourceRef }),
        };
        const what = `list with ${JSON.stringify(options)}`;
        const page = await scenario.awaitCall(
          what,
          backend.list(place.kind, undefined, bodies.fullestFormat(place.kind), options),
        );
        if (page.more === undefined)
          scenario.context.skip(
            "the backend declares selection but its lists have no `more`; a wrapper may have inherited the capability",
          );
        assertEqual(
          page.items.map(({ ref }) => referenceKey(ref)),
          expected.slice(from, from + size).map(referenceKey),
          what,
        );
        assertEqual(page.more, from + size < expected.length, `${what}: more`);
      }
  });
}

/** Checks that positions increase with every write, also across reopens and a crash. */
export function verifyPositions(): Step {
  return step(async (scenario, random) => {
    const ref = scenario.ref(random);
    const request = [ref.kind, ref.namespace, scenario.bodies.fullestFormat(ref.kind)] as const;
    let last = -1n;
    const next = (what: string, position: string | undefined, rise: bigint): void => {
      assert(
        position !== undefined && /^\d+$/.test(position),
        `${what} has position ${position}, which is not a decimal integer`,
      );
      assert(
        BigInt(position) >= last + rise,
        `${what} has position ${position}, but ${last} was already reported`,
      );
      last = BigInt(position);
    };
    for (const end of [reopen(), crashAndRecover(), reopen()]) {
      scenario.record("create, replace and delete a resource; watch and list it");
      next("the first list after opening", (await scenario.backend.list(...request)).position, 0n);
      const watch = scenario.canWatch ? await recordWatch(scenario.backend, ...request) : undefined;
      for (const deletes of [0, 0, 1]) {
        await scenario.write(scenario.change(random, ref, deletes));
        const { items, position } = await scenario.backend.list(...request);
        if (deletes === 0) next("the written resource", items[0]?.position, 1n);
        if (watch)
          next("the write's event", (await watch.nextChange("a watch")).position, BigInt(deletes));
        next("the list after the write", position, 0n);
      }
      await watch?.close();
      await runStep(end, scenario, random);
    }
    if (scenario.canWatch) await warnOfWatchPositions(scenario, random, ref);
    await warnOfWrongPast(scenario, random, ref);
  });
}
