/** CORE 055 and 056: callers that give up. */

import { assertEqual, assertRejects } from "../../harness/assertions.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { fixturesOf } from "../../harness/fixtures.ts";
import { abortEach, linger, scripted } from "../../harness/lives/index.ts";
import { coreMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { verbCalls } from "./verb-calls.ts";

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

async function abortedSignalsReject({ backend, capabilities }: CheckContext): Promise<void> {
  const fixtures = fixturesOf(backend);
  const { format, body, ref } = fixtures.manifest({ name: "present" });
  const { revision } = await backend.apply(format, body);
  const signal = AbortSignal.abort(new Error("given up"));
  for (const { verb, call } of verbCalls(fixtures.manifest({ name: "present", value: 2 }))) {
    if (!capabilities.verbs.includes(verb)) continue;
    await assertRejects(call(backend, { signal }), "aborted", `${verb} with an aborted signal`, {
      outcome: "none",
    });
  }
  assertEqual(backend.subscriberCount(), 0, "watches after the refusals");
  assertEqual((await backend.get(ref, format)).revision, revision, "revision after the refusals");
}
