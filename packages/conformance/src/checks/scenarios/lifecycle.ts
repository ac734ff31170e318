/** Closes, reopens and replaces a scenario's store. */

import type { ResourceRef } from "@engenho/sdk";
import type { Store } from "../../stores/context.ts";
import { rejection } from "../assertions.ts";
import { enforcing } from "../violations.ts";
import { Model } from "./model.ts";
import type { Scenario } from "./scenario.ts";
import { Watches } from "./watches.ts";

/** Closes every handle, and checks that the watches end: with an error if the store has failed. */
export async function closeHandles(scenario: Scenario, isFailed = false): Promise<void> {
  if (isFailed) await scenario.watches.ended(undefined, true);
  for (const handle of scenario.handles.toReversed())
    await scenario.awaitLongCall("close", handle.close());
  scenario.others = [];
  await scenario.watches.ended();
}

/** Reopens a store whose handles are closed. */
export async function reopenClosed(scenario: Scenario): Promise<void> {
  scenario.backend = await scenario.awaitLongCall("reopen", scenario.instance.reopen());
  scenario.model.renew();
  if (scenario.context.subject.outside !== undefined) scenario.forgetExternalWriter();
}

/** Closes and reopens the store, and checks that the old handle stays closed. */
export async function closeAndReopen(scenario: Scenario, isFailed = false): Promise<void> {
  const closed = scenario.backend;
  await closeHandles(scenario, isFailed);
  await reopenClosed(scenario);
  const ref = scenario.population.refs[0] as ResourceRef;
  const late = closed.get(ref, scenario.bodies.fullestFormat(ref.kind));
  await enforcing("CORE-112", () =>
    scenario.assertRejected("get on a closed handle (CORE-112)", late, ["closed"]),
  );
  // A second close must not write or unlock anything, because the new handle owns the store now.
  await enforcing("CORE-003", () =>
    scenario.awaitCall("close on a closed handle (CORE-003)", closed.close()),
  );
}

/** Closes and removes the store. */
export async function discardStore(scenario: Scenario): Promise<void> {
  await closeHandles(scenario);
  await scenario.instance.discard();
}

/** Discards the store and continues with one of its crash images. The model stays. */
export async function continueWithImage(scenario: Scenario, image: Store): Promise<void> {
  await discardStore(scenario);
  scenario.forgetExternalWriter();
  scenario.instance = image;
  scenario.backend = image.backend;
  scenario.isOriginal = false;
}

/** Discards the store and continues with a new, empty one and a new model. */
export async function replaceWithNewStore(scenario: Scenario): Promise<void> {
  await continueWithImage(
    scenario,
    await scenario.context.openAnother(() => scenario.steps.listener?.()),
  );
  scenario.isOriginal = true;
  scenario.model = new Model();
  scenario.model.step = scenario.trace.length;
  scenario.watches = new Watches(scenario);
}

/** Closes the store of a failed scenario. If that hangs, the runner closes it later. */
export async function abandonStore(scenario: Scenario): Promise<void> {
  scenario.watches.release();
  for (const handle of scenario.handles) void rejection(handle.close());
  await scenario.instance.abandon();
}
