/** CORE 055 and 056: callers that give up. */

import { applyNamed } from "../../fixtures/apply-manifests.ts";
import { assertEqual, assertResolves, rejection } from "../../checkers/assertions.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { fixturesOf } from "../../fixtures/fixtures.ts";
import { abortEach, linger, scripted } from "../../scenarios/index.ts";
import { assertVerbsReject, isRead, verbCalls } from "../../checkers/verb-calls.ts";
import { coreMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";

export const abortRequirements: readonly Requirement[] = [
  coreMust({
    id: "CORE-055",
    title:
      "Every verb called with a signal that is aborted already rejects with `aborted`, outcome `none`, and has no effect.",
    why: "A caller that has given up must be able to rely on nothing happening.",
    fix: "Look at `signal.aborted` before anything else, in every verb.",
    check: abortedSignalsReject,
  }),
  coreMust({
    id: "CORE-056",
    title:
      "An `apply` or `delete` that is aborted on its way tells the truth: resolved means done, outcome `none` means not done, now or later, and what is there is the old body or what was to come.",
    why: "A caller that aborts decides by the outcome whether it must look again.",
    fix: "Say `none` only while the write has not been handed to the system, and `unknown` from then on; never stop halfway through a write.",
    check: scripted(abortEach(false), linger),
  }),
];

async function abortedSignalsReject({ backend }: CheckContext): Promise<void> {
  const present = await applyNamed(backend, "present");
  const read = () => assertResolves(backend.get(present.ref, present.format), "get");
  const { revision } = await read();
  const signal = AbortSignal.abort(new Error("given up"));
  // A cached answer and `unchanged` are shortcuts around the signal.
  for (const { call } of verbCalls(present).filter(isRead)) await rejection(call(backend));
  for (const each of [present, fixturesOf(backend).manifest({ name: "present", value: 2 })])
    await assertVerbsReject(backend, each, "aborted", "with an aborted signal", { signal });
  assertEqual(backend.subscriberCount(), 0, "watches after the refusals");
  assertEqual((await read()).revision, revision, "revision after the refusals");
}
