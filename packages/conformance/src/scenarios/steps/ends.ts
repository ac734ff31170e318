/** Steps that end a store: closed, cut off, damaged, failed. What was acknowledged is there when it opens again. */

import { BackendError } from "@engenho/sdk";
import { assertEqual, fail, rejection } from "../../checkers/assertions.ts";
import type { Instance } from "../../runner/check-context.ts";
import { fixturesOf } from "../../fixtures/fixtures.ts";
import { nextTurn } from "../../runner/next-turn.ts";
import { restores } from "../../fixtures/snapshot-claims.ts";
import { assertVerbsReject } from "../../checkers/verb-calls.ts";
import type { Life } from "../life.ts";
import { awaitedLater } from "../pause.ts";
import type { Random } from "../random.ts";
import { assertLeft } from "../states.ts";
import type { Act } from "./act.ts";
import { churn } from "./openings.ts";
import { issueAll, learnOutcome, type Possible } from "./outcome.ts";
import { load, madeSnapshot, rollBack } from "./snapshots.ts";
import { apply, remove, write } from "./writes.ts";
import { watch } from "./watches.ts";

export const reopen: Act = async (life, random) => {
  if (!life.isDurable) return;
  life.say("close the store and open it anew");
  await life.reopen();
  await beginAnew(life, random);
};

/** Any verb may be the first one of a store that was opened anew. */
async function beginAnew(life: Life, random: Random): Promise<void> {
  const first = random.pick([apply, remove, watch, write, undefined, undefined]);
  if (life.isBroad) await first?.(life, random, 1);
  await life.compare(random);
}

/** A sudden end while writes are under way: at an answer, at a turn of the event loop or at a step. The life goes on with what is left. */
export const crashIn =
  (verb: "writes" | "restore", given?: number): Act =>
  async (life, random, size) => {
    // A long recovery is about temporary files, which a loss of power may take away.
    const by = given !== undefined && size > 1 ? "crash" : life.nextEnd();
    if (by === undefined) return;
    const made =
      verb === "restore" && restores(life.claims) ? madeSnapshot(life, random, size) : undefined;
    const finest = life.context.hasSteps && life.isOriginal ? "step" : "turn";
    const moment = given === undefined && random.chance(0.3) ? "answer" : finest;
    const at = given ?? random.below(moment === "turn" ? 6 : moment === "step" ? 3 * size : size);
    life.say(
      `${made ? `restore ${made.text}` : `${size} applies and deletes at once`}; ${by === "crash" ? "the process ends" : "power is lost"} at ${moment} ${at + 1}; open what is left`,
    );
    let left: Promise<Instance> | undefined;
    let count = 0;
    const end = (): Promise<Instance> => (left ??= awaitedLater(life.instance.left(by)));
    const reach = (one: string): void => void (one === moment && count++ === at && end());
    life.steps.listener = () => reach("step");
    const possible: Possible = new Map();
    const calls = issueAll(life, random, made ?? random.some(life.population.refs, size)).map(
      async ({ key, entry, call }) => {
        possible.set(key, [life.model.present.get(key)?.entry, entry]);
        await call;
        if (left === undefined) possible.set(key, [entry]);
        if (made === undefined) reach("answer");
      },
    );
    const all = awaitedLater(Promise.all(calls));
    for (let turn = 0; moment === "turn" && turn <= at; turn++)
      await nextTurn().then(() => reach("turn"));
    await life.longAnswer("writes before a sudden end", all);
    life.steps.listener = undefined;
    await life.leaveFor(await life.longAnswer("opening what a sudden end has left", end()));
    life.model.renew();
    await learnOutcome(
      life,
      possible,
      "a sudden end (CORE-103)",
      made !== undefined && life.claims.restore === "atomic",
    );
    if (given === undefined) await beginAnew(life, random);
  };

export const crash: Act = crashIn("writes");

/** A new store ends at one moment of a write and goes on with other writes, which meet its torn tails and temporary files. */
export const recover =
  (verb: "writes" | "restore", at: number): Act =>
  async (life, random, size) => {
    if (!life.canEnd) return;
    await life.beginAnew();
    await load(life, random, 2);
    await crashIn(verb, at)(life, random, Math.min(size, 50));
    if (size > 1) await churn(1)(life, random, size);
    for (const next of [write, rollBack, load]) {
      await next(life, random, 1);
      await assertLeft(life, "after that (DUR-005)");
    }
  };

/** The system below fails for good: the store says so, and has what it had acknowledged when it is opened anew. */
export const breakDown =
  (verb: "apply" | "delete" | "restore"): Act =>
  async (life, random) => {
    const { subject } = life.context;
    if (!life.isDurable || subject.fail === undefined || !life.isOriginal || life.others.length > 0)
      return;
    const { backend, model } = life;
    const made =
      verb === "restore" && restores(life.claims) ? madeSnapshot(life, random, 2) : undefined;
    life.say(`the system below the store fails, and ${verb} meets that; close it and open it anew`);
    await life.instance.fail();
    const possible: Possible = new Map();
    const refusalOf = async (calls: ReturnType<typeof issueAll>): Promise<unknown> => {
      const answers = await life.answer(
        `${verb} on a system that has failed`,
        Promise.all(calls.map(({ call }) => rejection(call))),
      );
      for (const [i, { key, entry }] of calls.entries())
        possible.set(
          key,
          answers[i] === undefined ? [entry] : [model.present.get(key)?.entry, entry],
        );
      return answers.find((each) => each !== undefined)?.value;
    };
    const fresh = Array.from({ length: verb === "apply" ? 70 : 3 }, (_, i) => ({
      ...life.population.places[0],
      name: `late-${model.log.length}-${i}`,
    }));
    const first = verb === "apply" ? [] : (made ?? model.refs().slice(0, 1));
    const met = await refusalOf(issueAll(life, random, first, 1));
    // A subject may fail its puts only, and a restore that fails while it is staged leaves nothing in doubt.
    const isFinal =
      BackendError.is(met, "unavailable") && met.outcome === "unknown" && !met.retryable;
    if (!(made ? isFinal : met) && !(await refusalOf(issueAll(life, random, fresh))))
      fail("applies on a system that has failed (CORE-114): they resolved");
    const late = fixturesOf(backend).manifestOf(life.ref(random));
    await assertVerbsReject(backend, late, "unavailable", "on a failed store (CORE-114)");
    assertEqual(backend.diagnostics().state, "failed", "state of a failed store (CORE-115)");
    assertEqual(backend.subscriberCount(), 0, "subscriberCount of a failed store (WATCH-036)");
    await life.reopen(true);
    await learnOutcome(life, possible, "the store has failed (CORE-116)");
    await beginAnew(life, random);
  };
