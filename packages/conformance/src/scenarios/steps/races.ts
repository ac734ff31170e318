/** Steps of several calls at once. */

import { BackendError, referenceKey, type StoreBackend } from "@engenho/sdk";
import { assert, assertEqual, fail, rejection } from "../../checkers/assertions.ts";
import { tell } from "../drafts.ts";
import type { Life, Write } from "../life.ts";
import type { Random } from "../random.ts";
import { awaitedLater, pause } from "../pause.ts";
import { tellReference } from "../references.ts";
import { assertLeft } from "../states.ts";
import type { Act } from "./act.ts";
import { assertOneAnswer, decide, settleWrite } from "./outcome.ts";
import { manyRefs } from "./snapshots.ts";

/** Writes of a few resources that are issued without waiting: they take effect in the order of the calls. */
export const parallel: Act = async (life, random, size) => {
  const refs = random.some(life.population.refs, 1 + random.below(5));
  // A queue may forget its tail when its head is done.
  const isStaggered = random.chance(0.5) && size < 100;
  life.say(
    `${size} applies and deletes of ${refs.map(tellReference).join(", ")} ${isStaggered ? "a moment apart" : "at once"}`,
  );
  const calls = [];
  for (let i = 0; i < size; i++) {
    const ref = random.pick(refs);
    const entry = random.chance(0.3)
      ? undefined
      : life.drafts.draft(random, ref, i % 9 === 0 ? "large" : "small");
    const revision = life.model.present.get(referenceKey(ref))?.revision;
    const verb = entry === undefined ? "delete" : random.pick(["create", "replace"] as const);
    const ifRevision =
      !life.takes(verb, ref) || random.chance(0.7)
        ? undefined
        : verb === "create"
          ? "absent"
          : revision;
    calls.push({
      ref,
      entry,
      ifRevision,
      call: life.issue({ ref, entry }, ifRevision === undefined ? undefined : { ifRevision }),
    });
    if (isStaggered) await pause(random, random.pick(["callbacks", "turns"]));
  }
  for (const [i, { ifRevision, call, ...write }] of calls.entries()) {
    const present = life.model.present.get(referenceKey(write.ref));
    const holds =
      ifRevision === undefined ||
      ifRevision === (present === undefined ? "absent" : present.revision);
    const text = `${ifRevision === undefined ? "" : ` with ifRevision ${ifRevision}`}, call ${i + 1} of ${size} (CORE-052)`;
    await life.expect(write, call, { holds, text });
  }
  await life.compare(random);
};

/** Every sequence of three of "apply A", "apply B" and "delete", without waiting: none is merged with another or left out. */
export const triples: Act = async (life, random, size) => {
  const ref = life.ref(random);
  const entries = [life.drafts.fresh(random, ref), life.drafts.fresh(random, ref), undefined];
  const names = ["apply A", "apply B", "delete"];
  life.say(`write ${tellReference(ref)} three times without waiting, in ${size} ways`);
  for (let way = 0; way < size; way++) {
    const [first, ...rest] = [
      way % 54 < 27 ? 0 : 2,
      ...[9, 3, 1].map((unit) => Math.floor(way / unit) % 3),
    ];
    await life.write({ ref, entry: entries[first] });
    const calls = [];
    for (const i of rest) {
      // Later rounds call the third when the first has answered, and the second still waits.
      if (way >= 54 && calls.length === 2) await Promise.allSettled([calls[0]?.call]);
      calls.push({ ref, entry: entries[i], call: life.issue({ ref, entry: entries[i] }) });
    }
    const told = `"${rest.map((i) => names[i]).join(", ")}" at once after "${names[first]}"`;
    for (const [i, { call, ...write }] of calls.entries())
      await life.expect(write, call, { holds: true, text: `, call ${i + 1} of ${told}` });
    await life.get(ref, life.drafts.fullest(ref.kind));
    await life.watches.settle();
  }
};

/** Writes over one revision by every handle: exactly one takes effect. */
export const race: Act = async (life, random, size) => {
  const ref = life.ref(random);
  const present = life.model.present.get(referenceKey(ref));
  if (!life.takes(present === undefined ? "create" : "replace", ref)) return;
  for (const handle of life.handles) await life.use(handle);
  await life.get(ref, life.drafts.fullest(ref.kind));
  const ifRevision = present?.revision ?? "absent";
  const what = `${size} writes of ${tellReference(ref)} at once, each with ifRevision "${ifRevision}"`;
  life.say(what);
  const calls = [];
  for (let i = 0; i < size; i++) {
    const write = life.change(random, ref, life.takes("delete", ref) ? 0.5 : 0);
    const by = life.handles[i % life.handles.length] as StoreBackend;
    calls.push({ write, by, call: life.issue(write, { ifRevision }, by) });
    // The second of two may fall between the first one's check and its write.
    if (size === 2) await pause(random, random.pick(["callbacks", "turns"]));
  }
  const done = [];
  for (const each of calls) {
    const refusal = await life.answer(what, rejection(each.call));
    const isGone = each.write.entry === undefined && BackendError.is(refusal?.value, "not_found");
    if (refusal === undefined) done.push(each);
    else if (!isGone && !BackendError.is(refusal.value, "conflict"))
      fail(`${what} (CONC-004): one was refused by ${String(refusal.value)}, and no conflict`);
  }
  const verbs = done.map(({ write }) => (write.entry === undefined ? "delete" : "apply"));
  assertEqual(done.length, 1, `${what} (CONC-004): how many took effect (${verbs.join(", ")})`);
  for (const { write, call, by } of done) await life.expect(write, call, undefined, by);
  await life.catchUp();
  await life.get(ref, life.format(random, ref.kind));
};

/** One of two resources is made while the other, the last one in its place, is deleted. */
export const swap: Act = async (life, random, size) => {
  const place = { kind: life.ref(random).kind, namespace: "swapped" };
  life.say(`${size} times: delete the one resource in a namespace and apply another there at once`);
  for (let i = 0; i <= size; i++) {
    const deleting = awaitedLater(life.delete({ ...place, name: `one-${(i + 1) % 2}` }));
    await pause(random);
    const entry = life.drafts.fresh(random, { ...place, name: `one-${i % 2}` });
    await Promise.all([deleting, life.apply(entry)]);
    await life.list(place.kind, place.namespace, entry.as);
    if (i % 4 === 1) await assertLeft(life, "after the namespace was emptied and filled");
  }
};

/** A write that is aborted, on its way or while it waits, says what became of it. No other one is touched by that. */
export const abort: Act = (life, random) =>
  abortWrite(life, random, life.change(random, life.ref(random)), random.chance(0.5));

/** Applies and deletes that are aborted ever more callbacks after the call. Each has its own resource, so that a late effect stays. */
export const abortEach =
  (isFollowed: boolean): Act =>
  async (life, random) => {
    for (const callbacks of [...Array(12).keys(), 14, 17, 20, 25, 32, 48])
      for (const deletes of [0, 1]) {
        const ref = { ...life.population.places[0], name: `aborted-${life.model.log.length}` };
        await life.write(life.change(random, ref));
        await abortWrite(life, random, life.change(random, ref, deletes), isFollowed, callbacks);
      }
  };

/** What was given up gets the time to happen after all. */
export const linger: Act = async (life) => {
  life.say("wait for a tenth of a second");
  await new Promise((resolve) => setTimeout(resolve, 100));
};

async function abortWrite(
  life: Life,
  random: Random,
  write: Write,
  isFollowed: boolean,
  callbacks?: number,
): Promise<void> {
  const chance = (share: number): boolean => callbacks === undefined && random.chance(share);
  const { backend, drafts } = life;
  const { ref } = write;
  const company = random
    .some(life.population.refs, callbacks === undefined ? 3 : 0)
    .filter((each) => each !== ref);
  const verb =
    write.entry === undefined ? `delete ${tellReference(ref)}` : `apply ${tell(write.entry)}`;
  const isQueued = chance(0.5);
  life.say(
    `${verb}${isQueued ? " behind another apply of it" : ""}, beside ${company.length} other writes; abort it${isFollowed ? ", and apply it again at once" : ""}`,
  );
  const controller = new AbortController();
  const others: Promise<unknown>[] = [
    awaitedLater(life.writeAll(life.plan(random, company.splice(0, random.below(3))))),
  ];
  if (isQueued)
    others.push(
      awaitedLater(life.apply(drafts.draft(random, ref, random.pick(["small", "large"])))),
    );
  const call = life.issue(write, { signal: controller.signal });
  // Or when it is over: a signal may live longer than its call.
  if (chance(0.2)) await life.answer(verb, rejection(call));
  others.push(awaitedLater(life.writeAll(life.plan(random, company))));
  for (let i = 0; i < (callbacks ?? 0); i++) await Promise.resolve();
  if (chance(0.7)) await pause(random);
  // What is read just after the abort may be remembered.
  others.push(rejection(call).then(() => rejection(backend.get(ref, drafts.fullest(ref.kind)))));
  controller.abort();
  const last = life.change(random, ref, 0);
  const following = isFollowed ? life.issue(last) : undefined;
  await Promise.all(others);
  const refusal = await life.answer(`${verb}, aborted,`, rejection(call));
  if (refusal === undefined) await life.expect(write, call);
  else
    assert(
      BackendError.is(refusal.value, "aborted"),
      `${verb}, aborted (CORE-056): it was ${String(refusal.value)}`,
    );
  const outcome = BackendError.is(refusal?.value) ? refusal.value.outcome : "done";
  life.say(`the outcome of the aborted write is "${outcome}"`);
  if (outcome === "unknown") {
    if (following === undefined) await assertOneAnswer(life, write);
    await decide(life, write, last, following);
  } else if (following !== undefined) await life.expect(last, following);
  await life.get(ref, life.format(random, ref.kind));
  if (outcome !== "done" && life.isBroad) await assertLeft(life, "after that");
}

/** More writes than a pool or a batch holds share a signal: aborted while they wait, or when some have just got their turn. */
export const abortAll =
  (when: "at once" | "after the first answer"): Act =>
  async (life, random, size) => {
    life.say(`${size} writes at once, most with one signal; abort it ${when}; write each again`);
    const controller = new AbortController();
    const calls = life.plan(random, manyRefs(life, size)).map((write, i) => {
      const options = (size - i) % 8 === 1 ? undefined : { signal: controller.signal };
      return { write, call: life.issue(write, options) };
    });
    if (when !== "at once") await Promise.race(calls.map(({ call }) => call));
    await pause(random, "callbacks");
    controller.abort();
    await life.answer(
      "writes beside aborted ones",
      Promise.allSettled(calls.map(({ call }) => call)),
    );
    for (const { write, call } of calls) await settleWrite(life, random, write, call);
    await life.writeAll(life.plan(random, manyRefs(life, size)));
  };
