/** CORE-055 and CORE-056: aborted calls. */

import { assertEqual, assertResolves, rejection } from "../../checks/assertions.ts";
import { applyNamed } from "../../checks/fixtures/apply-manifests.ts";
import { fixturesOf } from "../../checks/fixtures/fixtures.ts";
import { abortAtEveryDelay, scenario, waitForLateEffects } from "../../checks/scenarios/index.ts";
import { assertVerbsReject, isRead, verbCalls } from "../../checks/verb-calls.ts";
import type { Context } from "../../stores/context.ts";
import { coreMust, inSection } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";

export const abortRequirements: readonly Requirement[] = inSection("apply", [
  coreMust({
    id: "CORE-055",
    title:
      "Every verb called with an already aborted signal rejects with `aborted` and outcome `none`, and has no effect.",
    why: "A caller that has cancelled must be sure that nothing happens.",
    fix: "Check `signal.aborted` first in every verb, before any cache lookup.",
    check: abortedSignalsReject,
  }),
  coreMust({
    id: "CORE-056",
    title:
      "An `apply` or `delete` that is aborted in flight reports its outcome correctly. If it resolves, it took effect. If the outcome is `none`, it never takes effect. The resource is always in its old or its new state.",
    why: "A caller that aborts a write uses the outcome to decide whether to read the resource again.",
    fix: "Report `none` only until the write is sent to the system, and `unknown` after that. Never stop halfway through a write.",
    cost: "slow",
    check: scenario(abortAtEveryDelay({ rewrite: false }), waitForLateEffects()),
  }),
]);

async function abortedSignalsReject({ backend }: Context): Promise<void> {
  const present = await applyNamed(backend, "present");
  const read = () => assertResolves(backend.get(present.ref, present.format), "get");
  const { revision } = await read();
  const signal = AbortSignal.abort(new Error("given up"));
  // Fill any caches first. Cached results and `unchanged` are the shortcuts most likely to ignore
  // the signal.
  for (const { call } of verbCalls(present).filter(isRead)) await rejection(call(backend));
  for (const each of [present, fixturesOf(backend).manifest({ name: "present", value: 2 })])
    await assertVerbsReject(backend, each, "aborted", "with an aborted signal", { signal });
  assertEqual(backend.subscriberCount(), 0, "subscriberCount after the aborted calls");
  assertEqual((await read()).revision, revision, "revision after the aborted calls");
}
