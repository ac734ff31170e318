/** Steps about a store that gets no writes while its system goes on. */

import { feedOf } from "../../../stores/history/fault-judge.ts";
import { assertResolves, violate } from "../../assertions.ts";
import { applyNamed } from "../../fixtures/apply-manifests.ts";
import { wait } from "../pause.ts";
import { type Step, step } from "../step.ts";

/** Where stores share one history, as in etcd, its end is then past this store's last write. */
export function writeToAnotherStore(): Step {
  return step(async (scenario) => {
    scenario.record("write three resources to another store");
    const other = await scenario.context.openAnother();
    for (const name of ["a", "b", "c"])
      await assertResolves(applyNamed(other.backend, name), "an apply in another store");
    await other.discard();
  });
}

/** etcd looks for watches that start in its compacted history every 100 ms. */
const lookMs = 100;
const quietLooks = 3;
const mostLooks = 50;

/** Leaves the handle alone until it has stopped reloading. The SDK counts useless reloads. */
export function waitForReloadsToEnd(): Step {
  return step(async (scenario) => {
    let feed = feedOf(scenario.backend);
    if (feed.following === undefined) return;
    scenario.record("leave the handle idle");
    for (let looks = 0, quiet = 0; looks < mostLooks && quiet < quietLooks; looks++) {
      const { reloads } = feed;
      await wait(lookMs);
      feed = feedOf(scenario.backend);
      if (feed.repeatedGaps !== undefined)
        violate(
          "DUR-025",
          "an idle handle keeps reloading: `changes` reported a gap at the position that `load` had just returned, again and again",
        );
      quiet = feed.following === true && feed.reloads === reloads ? quiet + 1 : 0;
    }
  });
}
