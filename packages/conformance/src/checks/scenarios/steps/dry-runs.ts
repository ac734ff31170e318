/**
 * Steps for the optional methods that only say what a write would do. The model does not change.
 */

import { referenceKey } from "@engenho/sdk";
import { assert } from "../../assertions.ts";
import { describeEntry } from "../bodies.ts";
import { describeReference } from "../references.ts";
import { type Step, step } from "../step.ts";
import { buildSnapshot } from "./snapshots.ts";

/** Validates a create, a replace and a recreate. */
export function validateManifests(): Step {
  return step(async (scenario, random) => {
    const { backend, bodies } = scenario;
    if (backend.validate === undefined) return scenario.skipStep("a validate() method");
    const [place] = scenario.population.places;
    const [stored, deleted] = [
      { ...place, name: "stored" },
      { ...place, name: "deleted" },
    ];
    scenario.record("apply two resources and delete one; validate new bodies for both and a third");
    await scenario.writeAll(scenario.plan(random, [stored, deleted]));
    await scenario.delete(deleted);
    for (const ref of [stored, deleted, { ...place, name: "only-validated" }]) {
      const entry = bodies.fresh(random, ref);
      const what = `validate ${describeEntry(entry)}`;
      await scenario.awaitCall(what, backend.validate(entry.as, entry.body));
    }
  });
}

/** Validates a snapshot that would create, replace and remove resources. */
export function validateSnapshot(): Step {
  return step(async (scenario, random) => {
    const { backend } = scenario;
    if (backend.validateRestore === undefined)
      return scenario.skipStep("a validateRestore() method");
    const { bytes, text } = buildSnapshot(scenario, random, 3);
    scenario.record(`call validateRestore() with ${text}`);
    const warnings = await scenario.awaitLongCall(
      "validateRestore",
      backend.validateRestore(bytes),
    );
    assert(Array.isArray(warnings), "validateRestore did not return a list of warnings");
  });
}

/** Asks what a restore would keep of half of the resources. */
export function askWhatRestoreKeeps(): Step {
  return step(async (scenario, random) => {
    const { backend, bodies, model } = scenario;
    if (backend.wouldKeep === undefined) return scenario.skipStep("a wouldKeep() method");
    const removing = model.refs().filter((_, i) => i % 2 === 0);
    const added = { ...scenario.population.places[0], name: "only-planned" };
    const staying = [...model.refs().filter((_, i) => i % 2 === 1), added];
    const writing = [{ ref: added, envelope: bodies.fresh(random, added).envelope }];
    scenario.record(`call wouldKeep() with a plan that removes ${removing.length} and adds one`);
    const plan = { removing, staying, writing };
    const keys = new Set(removing.map(referenceKey));
    for (const { ref } of await scenario.awaitCall("wouldKeep", backend.wouldKeep(plan))) {
      const what = `wouldKeep returned ${describeReference(ref)}, which the plan does not remove`;
      assert(keys.has(referenceKey(ref)), what);
    }
  });
}
