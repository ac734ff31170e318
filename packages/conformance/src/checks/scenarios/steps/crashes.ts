/** Steps that close, crash or fail a store, and check that acknowledged writes survive. */

import { BackendError } from "@engenho/sdk";
import type { Store } from "../../../stores/context.ts";
import { nextTurn } from "../../../stores/timing/next-turn.ts";
import { assertEqual, rejection, violate } from "../../assertions.ts";
import { fixturesOf } from "../../fixtures/fixtures.ts";
import { restores } from "../../fixtures/snapshot-capabilities.ts";
import { assertVerbsReject } from "../../verb-calls.ts";
import { enforcing } from "../../violations.ts";
import { closeAndReopen, continueWithImage, replaceWithNewStore } from "../lifecycle.ts";
import { needs } from "../needs.ts";
import { awaitedLater } from "../pause.ts";
import { plural } from "../plural.ts";
import type { Random } from "../random.ts";
import type { Scenario } from "../scenario.ts";
import { assertCrashImage } from "../states.ts";
import { runStep, sizedStep, type Step, step } from "../step.ts";
import { verifyState } from "../verify.ts";
import { issueAll, learnOutcome, type Possible } from "./outcome.ts";
import { churnWrites } from "./reopening.ts";
import { applyMany, buildSnapshot, restoreLastSnapshot } from "./snapshots.ts";
import { openRandomWatch } from "./watches.ts";
import { applyRandom, deleteRandom, writeRandomly } from "./writes.ts";

/** More than the 64 writes that the SDK sends at once, so that some wait behind the failure. */
const queuedWrites = 70;

/** Closes and reopens the store, then compares it with the model. */
export function reopenAndVerify(): Step {
  return step(async (scenario, random) => {
    if (!scenario.isDurable) return scenario.skipStep(needs.reopen);
    scenario.record("close and reopen the store");
    await closeAndReopen(scenario);
    await verifyAfterOpening(scenario, random);
  });
}

/**
 * Compares a reopened store with the model. A stress scenario first makes a random call, because
 * any verb may come first.
 */
async function verifyAfterOpening(scenario: Scenario, random: Random): Promise<void> {
  const first = random.pick([
    applyRandom(),
    deleteRandom(),
    openRandomWatch(),
    writeRandomly(),
    undefined,
    undefined,
  ]);
  if (scenario.isStress && first !== undefined) await runStep(first, scenario, random);
  await verifyState(scenario, random);
}

/**
 * Crashes during writes or a restore, then continues with the crash image. The crash point is an
 * acknowledgement, an event loop turn or a storage step: the one numbered `at`, or else a random
 * one.
 */
export function crashDuring({
  verb,
  at,
  count = 1,
}: {
  readonly verb: "writes" | "restore";
  readonly at?: number;
  readonly count?: number;
}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    // Long recovery scenarios test leftover temporary files, which a power loss might remove, so
    // they always use `crash`.
    const by = at !== undefined && size > 1 ? "crash" : scenario.nextCrashHook();
    if (by === undefined) return scenario.skipCrashStep();
    const built =
      verb === "restore" && restores(scenario.capabilities)
        ? buildSnapshot(scenario, random, size, { mayBeInterrupted: true })
        : undefined;
    const finest = scenario.context.hasSteps && scenario.isOriginal ? "step" : "turn";
    const crashPoint = at === undefined && random.chance(0.3) ? "answer" : finest;
    const index =
      at ?? random.below(crashPoint === "turn" ? 6 : crashPoint === "step" ? 3 * size : size);
    const point = { answer: "acknowledgement", turn: "event loop turn", step: "storage step" }[
      crashPoint
    ];
    scenario.record(
      `${built ? `restore ${built.text}` : `start ${plural(size, "concurrent write")}`}; ${by === "crash" ? "crash" : "lose power"} at ${point} ${index + 1}; open the crash image`,
    );
    let left: Promise<Store> | undefined;
    let pointsPassed = 0;
    const end = (): Promise<Store> => (left ??= awaitedLater(scenario.instance.left(by)));
    const reach = (one: string): void =>
      void (one === crashPoint && pointsPassed++ === index && end());
    scenario.steps.listener = () => reach("step");
    const possible: Possible = new Map();
    const calls = issueAll(
      scenario,
      random,
      built ?? random.some(scenario.population.refs, size),
    ).map(async ({ key, entry, call }) => {
      possible.set(key, [scenario.model.present.get(key)?.entry, entry]);
      await call;
      if (left === undefined) possible.set(key, [entry]);
      if (built === undefined) reach("answer");
    });
    const all = awaitedLater(Promise.all(calls));
    for (let turn = 0; crashPoint === "turn" && turn <= index; turn++)
      await nextTurn().then(() => reach("turn"));
    await scenario.awaitLongCall("writes before a crash", all);
    scenario.steps.listener = undefined;
    await continueWithImage(
      scenario,
      await scenario.awaitLongCall("opening the crash image", end()),
    );
    scenario.model.renew();
    await enforcing("CORE-103", () =>
      learnOutcome(
        scenario,
        possible,
        "a crash (CORE-103)",
        built !== undefined && scenario.capabilities.restore === "atomic",
      ),
    );
    if (at === undefined) await verifyAfterOpening(scenario, random);
  });
}

/**
 * Crashes a new store at one point of a write, then makes more writes, which meet its torn records
 * and temporary files.
 */
export function crashThenWrite({
  verb,
  at,
  count = 1,
}: {
  readonly verb: "writes" | "restore";
  readonly at: number;
  readonly count?: number;
}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    if (!scenario.canCrash) return scenario.skipCrashStep();
    await replaceWithNewStore(scenario);
    await runStep(applyMany({ count: 2 }), scenario, random);
    await runStep(crashDuring({ verb, at, count: Math.min(size, 50) }), scenario, random);
    if (size > 1) await runStep(churnWrites({ clients: 1, writes: size }), scenario, random);
    for (const next of [writeRandomly(), restoreLastSnapshot(), applyMany()]) {
      await runStep(next, scenario, random);
      scenario.record("take another crash image, and compare it with all acknowledged writes");
      await assertCrashImage(
        scenario,
        "after recovering from an earlier crash and writing again (DUR-005)",
      );
    }
  });
}

/**
 * Makes the system fail permanently. The store must report the failure, and keep its acknowledged
 * writes after a reopen.
 */
export function failSystemBefore({
  verb,
}: {
  readonly verb: "apply" | "delete" | "restore";
}): Step {
  return step(async (scenario, random) => {
    const { subject } = scenario.context;
    if (!scenario.isDurable) return scenario.skipStep(needs.reopen);
    if (subject.fail === undefined) return scenario.skipStep("a fail() hook", "fail");
    if (!scenario.isOriginal || scenario.others.length > 0)
      return scenario.skipStep(needs.singleHandle);
    const { backend, model } = scenario;
    const built =
      verb === "restore" && restores(scenario.capabilities)
        ? buildSnapshot(scenario, random, 2, { mayBeInterrupted: true })
        : undefined;
    scenario.record(
      `make the system fail with fail(), call ${verb}, then close and reopen the store`,
    );
    await scenario.instance.fail();
    const possible: Possible = new Map();
    const firstRejection = async (calls: ReturnType<typeof issueAll>): Promise<unknown> => {
      const answers = await scenario.awaitCall(
        `${verb} on a failed system`,
        Promise.all(calls.map(({ call }) => rejection(call))),
      );
      for (const [i, { key, entry }] of calls.entries())
        possible.set(
          key,
          answers[i] === undefined ? [entry] : [model.present.get(key)?.entry, entry],
        );
      return answers.find((each) => each !== undefined)?.value;
    };
    const fresh = Array.from({ length: verb === "apply" ? queuedWrites : 3 }, (_, i) => ({
      ...scenario.population.places[0],
      name: `late-${model.log.length}-${i}`,
    }));
    const first = verb === "apply" ? [] : (built ?? model.refs().slice(0, 1));
    const met = await firstRejection(issueAll(scenario, random, first, 1));
    // A subject may fail only its puts. A restore that fails during staging has a known outcome, so
    // the store need not fail.
    const isFinal =
      BackendError.is(met, "unavailable") && met.outcome === "unknown" && !met.retryable;
    if (!(built ? isFinal : met) && !(await firstRejection(issueAll(scenario, random, fresh))))
      violate("CORE-114", "applies resolved although the system had failed (CORE-114)");
    const late = fixturesOf(backend).manifestOf(scenario.ref(random));
    await enforcing("CORE-114", () =>
      assertVerbsReject(backend, late, "unavailable", "on a failed store (CORE-114)"),
    );
    enforcing("CORE-115", () =>
      assertEqual(backend.diagnostics().state, "failed", "state of a failed store (CORE-115)"),
    );
    enforcing("WATCH-036", () =>
      assertEqual(backend.subscriberCount(), 0, "subscriberCount of a failed store (WATCH-036)"),
    );
    await closeAndReopen(scenario, true);
    await enforcing("CORE-116", () =>
      learnOutcome(scenario, possible, "a failure of the store (CORE-116)"),
    );
    await verifyAfterOpening(scenario, random);
  });
}
