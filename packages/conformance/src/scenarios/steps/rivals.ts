/** Steps in which the handle writes just after another client, or beside it. */

import { BackendError, referenceKey } from "@engenho/sdk";
import { fail, rejection } from "../../checkers/assertions.ts";
import { settleWithin } from "../../runner/deadline.ts";
import { errorLine } from "../../runner/error-line.ts";
import { keepsBytes } from "../../fixtures/kind-claims.ts";
import { nextTurn } from "../../runner/next-turn.ts";
import { hitLimit, patienceMs } from "../../runner/patience.ts";
import { restores } from "../../fixtures/snapshot-claims.ts";
import { over } from "../conditions.ts";
import type { Life } from "../life.ts";
import { paces, pause } from "../pause.ts";
import { tellReference, unique } from "../references.ts";
import type { Act } from "./act.ts";
import { agree, isShared, writeAllOutside, writeOutside } from "./others.ts";
import { learnOutcome, settleWrite } from "./outcome.ts";
import { load, madeSnapshot, manyRefs } from "./snapshots.ts";
import { follow } from "./watches.ts";

/** Conditions that others have made stale; no read asks for their change first. */
export const contend: Act = async (life, random) => {
  for (const act of ["replaces", "removes", "changes and changes back"])
    for (const verb of ["replace", "delete", "create"] as const) {
      const [ref] = random.some(
        life.population.refs.filter((each) => life.takes(verb, each)),
        1,
      );
      if (ref === undefined || (verb === "create" && act !== "replaces")) continue;
      const revision = () => life.model.present.get(referenceKey(ref))?.revision ?? "absent";
      const own = life.change(random, ref, 0);
      const what = `a conditional ${verb} of ${tellReference(ref)}, which another client ${verb === "create" ? "creates" : act} first`;
      life.say(what);
      await (verb === "create" ? life.delete(ref) : life.write(own));
      const ifRevision = revision();
      const write = life.change(random, ref, verb === "delete" ? 1 : 0);
      await writeOutside(life, life.change(random, ref, act === "removes" ? 1 : 0));
      if (act.endsWith("back")) await writeOutside(life, own);
      const isGone = verb === "delete" && act === "removes";
      await life.refused(
        what,
        life.issue(write, { ifRevision }),
        isGone ? ["conflict", "not_found"] : ["conflict"],
      );
      await life.catchUp();
      await life.get(ref, life.drafts.fullest(ref.kind));
      if (verb !== "create" && !isGone && life.takes(act === "removes" ? "create" : verb, ref))
        await life.write(write, over(revision(), true, " over what they left"));
    }
};

/** Each write after each change by others: of the handle's last body, of theirs, and a delete. */
export const meet: Act = async (life, random) => {
  const ref = life.ref(random);
  const own = life.change(random, ref, 0);
  for (const round of [0, 1, 2, 3, 4, 5, 6, 7]) {
    const theirs = life.change(random, ref, [1, 4].includes(round) ? 1 : 0);
    const isCopy = round === 3 && keepsBytes(life.claims, ref.kind);
    life.say(
      `another client ${theirs.entry ? "writes" : "removes"} ${tellReference(ref)}; then the handle writes it`,
    );
    await writeOutside(life, theirs);
    await life.catchUp();
    await ([4, 5, 7].includes(round) ? life.delete(ref) : life.write(isCopy ? theirs : own));
  }
};

/** Round after round others write first; whatever is late comes into a later round. */
export const overtake: Act = async (life, random, size) => {
  const ref = life.ref(random);
  life.say(
    `${size} times: another client replaces ${tellReference(ref)}, and the handle at once after it`,
  );
  for (let i = 0; i <= size; i++) {
    if (i > 0) await writeOutside(life, life.change(random, ref, 0));
    await life.write(life.change(random, ref, 0));
    await life.get(ref, life.format(random, ref.kind));
    await life.list(ref.kind, undefined, life.format(random, ref.kind));
  }
};

export const alongside: Act = async (life, random, size) => {
  life.say(`the handle and another client each write ${size} resources of their own`);
  const writes = life.plan(random, manyRefs(life, 2 * size));
  await Promise.all([
    life.writeAll(writes.slice(size), 1),
    writeAllOutside(life, writes.slice(0, size), 1),
  ]);
  await agree(life, random, 1);
};

/** What others create during a restore is there afterwards or not, for reads and watches alike. */
export const intrude: Act = async (life, random, size) => {
  if (life.claims.reads !== "linearizable") return;
  const made = madeSnapshot(life, random, size);
  life.say(`restore ${made.text} while another client creates ${size} others`);
  const writes = life.plan(
    random,
    manyRefs(life, size).map((ref) => ({ ...ref, name: `${ref.name}-${life.model.log.length}` })),
  );
  await Promise.all([
    life.longAnswer("restore", life.backend.restore(made.bytes)),
    writeAllOutside(life, writes, 1),
  ]);
  life.model.restore(made.entries);
  await learnOutcome(
    life,
    new Map(writes.map(({ ref, entry }) => [referenceKey(ref), [undefined, entry]])),
    "a restore",
  );
  await life.compare(random);
};

/** The model is not told: a backend without `externalWrites` shows nothing of it. */
export const unseen: Act = async (life, random) => {
  life.say("another client replaces a resource and creates one, which the handle must not show");
  const ref = life.ref(random);
  for (const each of [ref, { ...ref, name: "theirs" }])
    await (await life.outside()).put(life.drafts.fresh(random, each).envelope);
  await life.get(ref, life.drafts.fullest(ref.kind));
};

/** The handle is cut off amid writes, and others write on. It comes back by itself; its watches go on, or say that they cannot. */
export const disconnect: Act = async (life, random, size) => {
  const { backend, model, drafts, population, watches } = life;
  const [place] = population.places;
  const format = drafts.fullest(place.kind);
  life.say(
    `break the connection amid writes; another client writes ${size} resources, some several times; let it come back`,
  );
  if (watches.readers.length === 0) await follow(life, random, 1);
  // An empty store stays so: its handle has no position yet.
  const length = model.log.length === 0 ? 0 : 12;
  const cut = Array.from({ length }, (_, i) => ({ ...place, name: `cut-${i}` }));
  await life.writeAll(life.plan(random, cut, 0));
  const calls = [];
  // An apply and a delete are at each stage of their way.
  for (const [i, ref] of cut.entries()) {
    const write = life.change(random, ref, i % 2);
    calls.push({ write, call: life.issue(write) });
    if (i % 2 === 1) await (size % 3 === 1 ? nextTurn() : pause(random, paces[size % 3]));
  }
  const reconnect = await life.instance.disconnect?.();
  const theirs = life.change(random, { ...place, name: `theirs-${model.log.length}` });
  let reading: ReturnType<typeof rejection>;
  try {
    // A handle that was open before is cut off too.
    await life.outside(true);
    const refs = unique([...population.refs, ...manyRefs(life, size)]).slice(0, size);
    await writeOutside(life, theirs);
    for (const count of [4, 6])
      await writeAllOutside(life, life.plan(random, refs.slice(0, count), 0.6));
    await writeAllOutside(life, life.plan(random, refs, 0.6));
    reading = rejection(backend.get(theirs.ref, format));
    await settleWithin(reading, 50);
  } finally {
    await reconnect?.();
  }
  if (BackendError.is((await reading)?.value, "not_found") && life.claims.reads === "linearizable")
    fail(
      "a get without a connection answers from an old state, though reads are linearizable (EXT-001)",
    );
  await comeBack(life);
  await life.catchUp();
  for (const { write, call } of calls) await settleWrite(life, random, write, call);
  for (const reader of watches.readers) {
    const failure = await rejection(reader.settle());
    if (failure === undefined) continue;
    if (!/\[(?:unavailable|timeout)\]/.test(errorLine(failure.value))) throw failure.value;
    await rejection(watches.shut(reader, ["close"]));
  }
};

/** A handle that was cut off finds a restore, which is one large transaction, behind so many small ones. */
export const missRestore =
  (before: number): Act =>
  async (life, random, size) => {
    if (!isShared(life) || !restores(life.claims)) return;
    const reconnect = await life.instance.disconnect?.();
    try {
      life.others.push((life.backend = await life.instance.openAgain()));
      life.say(
        `while the first handle is cut off: restore ${size} resources between these applies`,
      );
      await load(life, random, before);
      await life.restore(madeSnapshot(life, random, size));
      await load(life, random, 2);
    } finally {
      await reconnect?.();
    }
    life.backend = life.instance.backend;
    await comeBack(life);
    await agree(life, random, 1);
  };

async function comeBack({ backend, drafts, model, population }: Life): Promise<void> {
  const [{ kind }] = population.places;
  for (const end = performance.now() + patienceMs() + 10 * model.log.length; ;) {
    const refusal = await rejection(backend.list(kind, undefined, drafts.fullest(kind)));
    if (refusal === undefined) break;
    if (!BackendError.is(refusal.value) || !refusal.value.retryable) throw refusal.value;
    if (performance.now() > end) hitLimit(`it has not come back: ${errorLine(refusal.value)}`);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}
