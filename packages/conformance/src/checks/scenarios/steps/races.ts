/** Steps with concurrent or aborted writes. */

import {
  type ApplyResult,
  BackendError,
  referenceKey,
  type Resource,
  type StoreBackend,
} from "@engenho/sdk";
import { assert, assertEqual, fail, rejection, violate } from "../../assertions.ts";
import { fixturesOf } from "../../fixtures/fixtures.ts";
import { describeEntry } from "../bodies.ts";
import { awaitedLater, pause } from "../pause.ts";
import { plural } from "../plural.ts";
import type { Random } from "../random.ts";
import { describeReference } from "../references.ts";
import type { Scenario, Write } from "../scenario.ts";
import { assertCrashImage } from "../states.ts";
import { largeStepSize, sizedStep, type Step, step } from "../step.ts";
import { catchUp, useHandle, verifyGet, verifyList, verifyState } from "../verify.ts";
import { assertGetAgreesWithList, decide, settleWrite } from "./outcome.ts";
import { manyRefs } from "./snapshots.ts";
import { enforcing, rulingOut } from "../../violations.ts";

/** Each of three writes is one of three calls, so a triple has three digits in base 3. */
const digitUnits = [9, 3, 1];
const triples = 27;

/** Every triple runs on an existing resource, and then on a deleted one. */
const waysPerRound = 2 * triples;

/** In microtasks. An abort must land at each early await of a write, and at some later ones. */
const abortDelays = [...Array(12).keys(), 14, 17, 20, 25, 32, 48];

/**
 * Writes a few resources without waiting for results. The writes must take effect in call order.
 */
export function writeWithoutWaiting({ count = 1 }: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    const refs = random.some(scenario.population.refs, 1 + random.below(5));
    // Staggered calls catch a queue that forgets its tail when its head completes.
    const isStaggered = random.chance(0.5) && size < largeStepSize;
    scenario.record(
      `${size} applies and deletes of ${refs.map(describeReference).join(", ")} without waiting for results${isStaggered ? ", slightly staggered" : ""}`,
    );
    const calls = [];
    for (let i = 0; i < size; i++) {
      const ref = random.pick(refs);
      const entry = random.chance(0.3)
        ? undefined
        : scenario.bodies.randomEntry(random, ref, i % 9 === 0 ? "large" : "small");
      const revision = scenario.model.present.get(referenceKey(ref))?.revision;
      const verb = entry === undefined ? "delete" : random.pick(["create", "replace"] as const);
      const ifRevision =
        !scenario.supports(verb, ref) || random.chance(0.7)
          ? undefined
          : verb === "create"
            ? "absent"
            : revision;
      calls.push({
        ref,
        entry,
        ifRevision,
        call: scenario.issue({ ref, entry }, ifRevision === undefined ? undefined : { ifRevision }),
      });
      if (isStaggered) await pause(random, random.pick(["callbacks", "turns"]));
    }
    for (const [i, { ifRevision, call, ...write }] of calls.entries()) {
      const present = scenario.model.present.get(referenceKey(write.ref));
      const holds =
        ifRevision === undefined ||
        ifRevision === (present === undefined ? "absent" : present.revision);
      const text = `${ifRevision === undefined ? "" : ` with ifRevision ${ifRevision}`}, call ${i + 1} of ${size} (CORE-052)`;
      await scenario.expect(write, call, { holds, text });
    }
    await verifyState(scenario, random);
  });
}

/**
 * Runs sequences of three calls from "apply A", "apply B" and "delete" without waiting. No call may
 * be merged or dropped.
 */
export function writeTriples({ count = 1 }: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    const ref = scenario.ref(random);
    const entries = [
      scenario.bodies.fresh(random, ref),
      scenario.bodies.fresh(random, ref),
      undefined,
    ];
    const names = ["apply A", "apply B", "delete"];
    scenario.record(
      `write ${describeReference(ref)} three times without waiting, in ${size} different orders`,
    );
    for (let way = 0; way < size; way++) {
      const [first, ...rest] = [
        way % waysPerRound < triples ? 0 : 2,
        ...digitUnits.map((unit) => Math.floor(way / unit) % 3),
      ];
      await scenario.write({ ref, entry: entries[first] });
      const calls = [];
      for (const i of rest) {
        // Later rounds make the third call after the first has settled, while the second is still
        // queued.
        if (way >= waysPerRound && calls.length === 2) await Promise.allSettled([calls[0]?.call]);
        calls.push({ ref, entry: entries[i], call: scenario.issue({ ref, entry: entries[i] }) });
      }
      const described = `"${rest.map((i) => names[i]).join(", ")}" called without waiting after "${names[first]}"`;
      for (const [i, { call, ...write }] of calls.entries())
        await scenario.expect(write, call, {
          holds: true,
          text: `, call ${i + 1} of ${described}`,
        });
      await verifyGet(scenario, ref, scenario.bodies.fullestFormat(ref.kind));
      await scenario.watches.settle();
    }
  });
}

/**
 * Races conditional writes with the same revision, spread over all handles. Exactly one must take
 * effect.
 */
export function raceOnRevision({ writers = 1 }: { readonly writers?: number } = {}): Step {
  return sizedStep(writers, async (scenario, random, size) => {
    const ref = scenario.ref(random);
    const present = scenario.model.present.get(referenceKey(ref));
    const precondition = present === undefined ? "create" : "replace";
    if (!scenario.supports(precondition, ref))
      return scenario.skipStep(`the ${precondition} precondition`);
    for (const handle of scenario.handles) await useHandle(scenario, handle);
    await verifyGet(scenario, ref, scenario.bodies.fullestFormat(ref.kind));
    const ifRevision = present?.revision ?? "absent";
    const what = `${size} concurrent writes of ${describeReference(ref)}, each with ifRevision "${ifRevision}"`;
    scenario.record(what);
    const calls = [];
    for (let i = 0; i < size; i++) {
      const write = scenario.change(random, ref, scenario.supports("delete", ref) ? 0.5 : 0);
      const by = scenario.handles[i % scenario.handles.length] as StoreBackend;
      calls.push({ write, by, call: scenario.issue(write, { ifRevision }, by) });
      // With two writers, a pause lets the second land between the first one's check and its write.
      if (size === 2) await pause(random, random.pick(["callbacks", "turns"]));
    }
    await assertOneWinner(scenario, what, calls);
    await verifyGet(scenario, ref, scenario.format(random, ref.kind));
  });
}

/** A conditional write in a race, and the handle that it was made through. */
interface Contender {
  readonly write: Write;
  readonly by: StoreBackend;
  readonly call: Promise<ApplyResult | void>;
}

/** Fails unless exactly one of the writes succeeds, and records that one in the model. */
async function assertOneWinner(
  scenario: Scenario,
  what: string,
  calls: readonly Contender[],
): Promise<void> {
  const done = [];
  for (const each of calls) {
    const rejected = await scenario.awaitCall(what, rejection(each.call));
    const isGone = each.write.entry === undefined && BackendError.is(rejected?.value, "not_found");
    if (rejected === undefined) done.push(each);
    else if (!isGone && !BackendError.is(rejected.value, "conflict"))
      violate(
        "CONC-004",
        `${what} (CONC-004): expected "conflict", but one was rejected with ${String(rejected.value)}`,
      );
  }
  const verbs = done.map(({ write }) => (write.entry === undefined ? "delete" : "apply"));
  // Whatever a delete does with its precondition, it cannot make two applies win.
  const hasTwoApplies = verbs.filter((verb) => verb === "apply").length > 1;
  if (done.length !== 1)
    rulingOut(hasTwoApplies ? "CORE-082" : undefined, () =>
      violate(
        "CONC-004",
        `${what} (CONC-004): exactly one should succeed, but ${done.length} did (${verbs.join(", ")})`,
      ),
    );
  for (const { write, call, by } of done) await scenario.expect(write, call, undefined, by);
  await catchUp(scenario);
}

/**
 * Opens a second handle, and races one conditional write through each handle, for every pair of
 * verbs. Most rounds start both in the same tick, so that both read the revision before either
 * writes. The others delay the second write.
 */
export function raceTwoHandles({ rounds }: { readonly rounds: number }): Step {
  const pairs = [
    ["create", "create"],
    ["replace", "replace"],
    ["replace", "delete"],
    ["delete", "delete"],
  ] as const;
  return sizedStep(rounds, async (scenario, random, size) => {
    const ref = { ...scenario.population.places[0], name: "contended" };
    const supported = pairs.filter((pair) => pair.every((verb) => scenario.supports(verb, ref)));
    if (supported.length === 0) return scenario.skipStep("a kind that supports preconditions");
    scenario.record(
      `open a second handle; race conditional writes through both handles, ${plural(size, "time")}`,
    );
    scenario.others.push(
      await scenario.awaitLongCall("opening a second handle", scenario.instance.openAgain()),
    );
    const format = scenario.bodies.fullestFormat(ref.kind);
    for (let round = 0; round < size; round++) {
      const verbs = supported[round % supported.length] as (typeof pairs)[number];
      const mustExist = verbs[0] !== "create";
      if (scenario.model.present.has(referenceKey(ref)) !== mustExist)
        await scenario.write(scenario.change(random, ref, 1));
      // Each handle sees the current revision first, so that only the system can detect the
      // conflict.
      for (const handle of scenario.handles) {
        await useHandle(scenario, handle);
        await verifyGet(scenario, ref, format);
      }
      const ifRevision = scenario.model.present.get(referenceKey(ref))?.revision ?? "absent";
      const handles = random.some(scenario.handles, 2);
      const writes = verbs.map((verb) => scenario.change(random, ref, verb === "delete" ? 1 : 0));
      const calls: Contender[] = [];
      for (const [i, write] of writes.entries()) {
        if (i > 0 && Math.floor(round / supported.length) % 3 === 2) await pause(random);
        const by = handles[i] as StoreBackend;
        calls.push({ write, by, call: scenario.issue(write, { ifRevision }, by) });
      }
      const what = `a ${verbs[0]} and a ${verbs[1]} of ${describeReference(ref)} through two different handles at the same time, both with ifRevision "${ifRevision}"`;
      await assertOneWinner(scenario, what, calls);
    }
  });
}

/**
 * Several clients each increment a counter three times, by reading it and writing it back with
 * `ifRevision`.
 */
export function incrementCounter({ clients }: { readonly clients: number }): Step {
  return sizedStep(clients, async (scenario, _, size) => {
    const { backend } = scenario;
    const fixtures = fixturesOf(backend);
    const { ref, format, body } = fixtures.manifest({ name: "counter", value: 0 });
    const increments = 3 * size;
    scenario.record(
      `${plural(size, "client")} concurrently increment a counter 3 times each, with get and a conditional apply`,
    );
    const read = (): Promise<Resource> =>
      scenario.awaitCall("get of the counter", backend.get(ref, format));
    const increment = async (): Promise<void> => {
      // Each conflict means that another client succeeded, so the number of retries is bounded.
      for (let attempt = 0; attempt <= 10 * increments; attempt++) {
        const current = await read();
        const next = fixtures.manifestOf(ref, {
          format,
          value: Number(fixtures.valueOf(current)) + 1,
        });
        const call = backend.apply(format, next.body, { ifRevision: current.revision });
        const error = await scenario.awaitCall(
          "a conditional apply of the counter",
          rejection(call),
        );
        if (!BackendError.is(error?.value, "conflict"))
          return void (await scenario.awaitCall("a conditional apply of the counter", call));
      }
      fail(
        'a conditional apply with the revision from a fresh get keeps rejecting with "conflict"',
      );
    };
    await scenario.awaitCall("apply of the counter", backend.apply(format, body));
    await Promise.all(
      Array.from({ length: size }, async () => {
        for (let i = 0; i < 3; i++) await increment();
      }),
    );
    assertEqual(
      Number(fixtures.valueOf(await read())),
      increments,
      `the counter after ${increments} successful increments`,
    );
    // The model does not know the counter.
    await scenario.awaitCall("delete of the counter", backend.delete(ref));
  });
}

/** Creates a resource while deleting the only other one in its namespace. */
export function swapOnlyResource({ times = 1 }: { readonly times?: number } = {}): Step {
  return sizedStep(times, async (scenario, random, size) => {
    const place = { kind: scenario.ref(random).kind, namespace: "swapped" };
    scenario.record(
      `delete the only resource in a namespace while applying another there, ${plural(size, "time")}`,
    );
    for (let i = 0; i <= size; i++) {
      const deleting = awaitedLater(scenario.delete({ ...place, name: `one-${(i + 1) % 2}` }));
      await pause(random);
      const entry = scenario.bodies.fresh(random, { ...place, name: `one-${i % 2}` });
      await Promise.all([deleting, scenario.apply(entry)]);
      await verifyList(scenario, place.kind, place.namespace, entry.as);
      if (i % 4 === 1)
        await assertCrashImage(scenario, "after the namespace was emptied and refilled");
    }
  });
}

/**
 * Aborts a random write while it is in flight or queued. It must report its outcome correctly and
 * affect no other write.
 */
export function abortOneWrite(): Step {
  return step((scenario, random) =>
    abortWrite(scenario, random, scenario.change(random, scenario.ref(random)), random.chance(0.5)),
  );
}

/**
 * Aborts applies and deletes after an increasing number of microtasks. Each has its own resource,
 * so a late effect stays visible. With `rewrite`, each aborted write is followed immediately by
 * another apply.
 */
export function abortAtEveryDelay({ rewrite }: { readonly rewrite: boolean }): Step {
  return step(async (scenario, random) => {
    for (const callbacks of abortDelays)
      for (const deletes of [0, 1]) {
        const ref = {
          ...scenario.population.places[0],
          name: `aborted-${scenario.model.log.length}`,
        };
        await scenario.write(scenario.change(random, ref));
        await abortWrite(
          scenario,
          random,
          scenario.change(random, ref, deletes),
          rewrite,
          callbacks,
        );
      }
  });
}

/** Waits 100 ms, so that abandoned writes have time to take effect late. */
export function waitForLateEffects(): Step {
  return step(async (scenario) => {
    scenario.record("wait 100 ms");
    await new Promise((resolve) => setTimeout(resolve, 100));
  });
}

async function abortWrite(
  scenario: Scenario,
  random: Random,
  write: Write,
  isFollowed: boolean,
  callbacks?: number,
): Promise<void> {
  const chance = (share: number): boolean => callbacks === undefined && random.chance(share);
  const { backend, bodies } = scenario;
  const { ref } = write;
  const company = random
    .some(scenario.population.refs, callbacks === undefined ? 3 : 0)
    .filter((each) => each !== ref);
  const verb =
    write.entry === undefined
      ? `delete ${describeReference(ref)}`
      : `apply ${describeEntry(write.entry)}`;
  const isQueued = chance(0.5);
  scenario.record(
    `${verb}${isQueued ? ", queued after another apply of it" : ""}, concurrently with ${company.length} other writes; abort it${isFollowed ? ", and apply it again immediately" : ""}`,
  );
  const controller = new AbortController();
  const others: Promise<unknown>[] = [
    awaitedLater(scenario.writeAll(scenario.plan(random, company.splice(0, random.below(3))))),
  ];
  if (isQueued)
    others.push(
      awaitedLater(
        scenario.apply(bodies.randomEntry(random, ref, random.pick(["small", "large"]))),
      ),
    );
  const call = scenario.issue(write, { signal: controller.signal });
  // Sometimes abort after the call has settled, because a signal can outlive its call.
  if (chance(0.2)) await scenario.awaitCall(verb, rejection(call));
  others.push(awaitedLater(scenario.writeAll(scenario.plan(random, company))));
  for (let i = 0; i < (callbacks ?? 0); i++) await Promise.resolve();
  if (chance(0.7)) await pause(random);
  // A read just after the abort may leave a stale entry in a cache.
  others.push(
    rejection(call).then(() => rejection(backend.get(ref, bodies.fullestFormat(ref.kind)))),
  );
  controller.abort();
  const last = scenario.change(random, ref, 0);
  const following = isFollowed ? scenario.issue(last) : undefined;
  await Promise.all(others);
  const rejected = await scenario.awaitCall(`${verb}, aborted,`, rejection(call));
  if (rejected === undefined) await scenario.expect(write, call);
  else
    enforcing("CORE-056", () =>
      assert(
        BackendError.is(rejected.value, "aborted"),
        `${verb}, aborted (CORE-056): expected "aborted", got ${String(rejected.value)}`,
      ),
    );
  const outcome = BackendError.is(rejected?.value) ? rejected.value.outcome : "done";
  scenario.record(`the outcome of the aborted write is "${outcome}"`);
  if (outcome === "unknown") {
    if (following === undefined) await assertGetAgreesWithList(scenario, write);
    await decide(scenario, write, last, following);
  } else if (following !== undefined) await scenario.expect(last, following);
  await verifyGet(scenario, ref, scenario.format(random, ref.kind));
  if (outcome !== "done" && scenario.isStress)
    await assertCrashImage(scenario, "after the aborted write");
}

/**
 * Aborts more writes than a pool or batch holds, through one signal: while all are queued, or when
 * some have just started.
 */
export function abortManyWrites({
  when,
  count = 1,
}: {
  readonly when: "immediately" | "after the first result";
  readonly count?: number;
}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    scenario.record(
      `${size} concurrent writes, most with the same signal; abort it ${when}; write each resource again`,
    );
    const controller = new AbortController();
    const calls = scenario.plan(random, manyRefs(scenario, size)).map((write, i) => {
      const options = (size - i) % 8 === 1 ? undefined : { signal: controller.signal };
      return { write, call: scenario.issue(write, options) };
    });
    if (when !== "immediately") await Promise.race(calls.map(({ call }) => call));
    await pause(random, "callbacks");
    controller.abort();
    await scenario.awaitCall(
      "writes concurrent with aborted writes",
      Promise.allSettled(calls.map(({ call }) => call)),
    );
    for (const { write, call } of calls) await settleWrite(scenario, random, write, call);
    await scenario.writeAll(scenario.plan(random, manyRefs(scenario, size)));
  });
}
