/** Determines what happened to writes with an unknown outcome. */

import { type ApplyResult, BackendError, referenceKey, type ResourceRef } from "@engenho/sdk";
import { assertEqual, fail, rejection, violate } from "../../assertions.ts";
import { describeStates, type Entry } from "../bodies.ts";
import { refOf, sameBytes } from "../model.ts";
import { awaitedLater } from "../pause.ts";
import type { Random } from "../random.ts";
import { describeReference } from "../references.ts";
import type { Scenario, TakenSnapshot, Write } from "../scenario.ts";
import { formatShown, showsEntry } from "../shows-entry.ts";
import { assertAmong } from "../states.ts";
import { verifyReads } from "../verify.ts";
import { describeOrigin } from "../versions.ts";
import { enforcing } from "../../violations.ts";

/** The states that each resource may be in, by key. `undefined` means absent. */
export type Possible = Map<string, readonly (Entry | undefined)[]>;

/** The intended effect of an in-flight call on one resource. */
interface Issued {
  readonly key: string;
  readonly entry: Entry | undefined;
  readonly call: Promise<unknown>;
}

/** Starts a restore, or one write per reference, without waiting. */
export function issueAll(
  scenario: Scenario,
  random: Random,
  what: TakenSnapshot | readonly ResourceRef[],
  deletes?: number,
): readonly Issued[] {
  if (!("bytes" in what))
    return scenario.plan(random, what, deletes).map((write) => ({
      key: referenceKey(write.ref),
      entry: write.entry,
      call: scenario.issue(write),
    }));
  const call = awaitedLater(scenario.backend.restore(what.bytes));
  const keys = new Set([...scenario.model.present.keys(), ...what.entries.keys()]);
  return [...keys].map((key) => ({ key, entry: what.entries.get(key), call }));
}

/**
 * Reads each resource, fails unless it is in one of its possible states, and records that state in
 * the model.
 */
export async function learnOutcome(
  scenario: Scenario,
  possible: Possible,
  after: string,
  isAtomic = false,
): Promise<void> {
  const { backend, model } = scenario;
  const found = new Set<number>();
  for (const [key, entries] of possible) {
    const ref = refOf(key);
    const format = scenario.bodies.fullestFormat(ref.kind);
    const what = `get ${describeReference(ref)} after ${after}`;
    const read = await scenario.awaitCall(what, backend.get(ref, format).catch(missing));
    const index = entries.findIndex((entry) =>
      entry === undefined || read === undefined
        ? entry === read
        : showsEntry(backend, entry, format, read, what),
    );
    if (index < 0)
      fail(
        `${what}: the resource ${read === undefined ? "is missing" : `has ${describeOrigin(scenario, read)}`}; expected ${describeStates(entries)}`,
      );
    const existing = model.present.get(key)?.entry;
    const entry = entries[index];
    const isSame = entry === undefined ? existing === undefined : sameBytes(existing, entry);
    if (!isSame) model.write(key, entry, { revision: read?.revision });
    const [old, next] = entries;
    if (entries.length > 1 && !(next === undefined ? old === next : sameBytes(old, next)))
      found.add(index);
  }
  if (isAtomic && found.size > 1)
    violate(
      "SNAP-013",
      `after ${after}, the store has a mixture of old and restored resources, although restore is declared atomic (SNAP-013)`,
    );
}

function missing(error: unknown): undefined {
  if (!BackendError.is(error, "not_found")) throw error;
}

/**
 * Records a write with an unknown outcome, and the next apply of that resource, which settles its
 * state (CONC-005).
 */
export async function decide(
  scenario: Scenario,
  unknown: Write,
  next: Write,
  call: Promise<ApplyResult | void> = scenario.issue(next),
): Promise<void> {
  const [key, by] = [referenceKey(next.ref), scenario.backend];
  scenario.model.write(key, unknown.entry, { how: "unsure", by });
  const result = await scenario.awaitCall("apply after a write with an unknown outcome", call);
  scenario.model.write(key, next.entry, { revision: (result as ApplyResult).revision, by });
}

/**
 * A busy server may still be working on writes that were cut short, and no lock keeps them out of a
 * shared store. So this writes each resource again, unless a read has shown its write.
 */
export async function decideLateWrites(
  scenario: Scenario,
  random: Random,
  unknown: readonly Write[],
): Promise<void> {
  const { capabilities, model } = scenario;
  const isUnseen = ({ ref, entry }: Write): boolean => {
    const seen = model.present.get(referenceKey(ref))?.entry;
    return entry === undefined ? seen !== undefined : !sameBytes(seen, entry);
  };
  if (capabilities.sharing !== "shared" || !unknown.some(isUnseen)) return;
  const writeAgain = async (writes: readonly Write[]): Promise<void> => {
    for (const write of writes)
      if (isUnseen(write)) await decide(scenario, write, scenario.change(random, write.ref, 0));
  };
  // Writing again may repair damage, so look first. That needs every arrival to show, which it may
  // not if reads lag, or if another late write returns the resource to the state that was read.
  const mayReturn = new Set(
    unknown.filter((write) => !isUnseen(write)).map(({ ref }) => referenceKey(ref)),
  );
  await writeAgain(unknown.filter(({ ref }) => mayReturn.has(referenceKey(ref))));
  const others = unknown.filter(({ ref }) => !mayReturn.has(referenceKey(ref)));
  if (capabilities.reads === "linearizable") await verifyUnlessOneArrives(scenario, random, others);
  await writeAgain(others);
}

/** Checks the reads. A failure does not count if one of the writes has arrived meanwhile. */
async function verifyUnlessOneArrives(
  scenario: Scenario,
  random: Random,
  writes: readonly Write[],
): Promise<void> {
  const { model } = scenario;
  const unread = writes
    .flatMap(({ ref }) => model.present.get(referenceKey(ref)) ?? [])
    .filter(({ revision }) => revision === undefined);
  const failure = await rejection(verifyReads(scenario, random));
  // A write may change only the stored format, so a revision that was just read may be its own.
  for (const present of unread) present.revision = undefined;
  if (failure === undefined) return;
  const possible: Possible = new Map();
  for (const { ref, entry } of writes) {
    const key = referenceKey(ref);
    possible.set(key, [...(possible.get(key) ?? [model.present.get(key)?.entry]), entry]);
  }
  const changes = model.log.length;
  await learnOutcome(scenario, possible, "a write that was cut short");
  if (model.log.length === changes) throw failure.value;
  // The model cannot tell whether a write arrived before or after the list that gave a cursor.
  scenario.watches.forgetCursors();
}

/** Waits for an interrupted write, and checks that the outcome it reports is true. */
export async function settleWrite(
  scenario: Scenario,
  random: Random,
  write: Write,
  call: Promise<ApplyResult | void>,
): Promise<void> {
  const error = (await scenario.awaitCall("an interrupted write", rejection(call)))?.value;
  if (!BackendError.is(error)) await scenario.expect(write, call);
  else if (error.outcome !== "none")
    await decide(scenario, write, scenario.change(random, write.ref, 0));
  else
    await enforcing("CONC-005", () =>
      learnOutcome(
        scenario,
        new Map([
          [referenceKey(write.ref), [scenario.model.present.get(referenceKey(write.ref))?.entry]],
        ]),
        `a write that was rejected with "${error.code}" and outcome none (CONC-005)`,
      ),
    );
}

/**
 * After a write with an unknown outcome, checks that a `get` agrees with the lists before and after
 * it.
 */
export async function assertGetAgreesWithList(
  scenario: Scenario,
  { ref, entry }: Write,
  times = 3,
): Promise<void> {
  const { backend } = scenario;
  const format = scenario.bodies.fullestFormat(ref.kind);
  const key = referenceKey(ref);
  const possible = [scenario.model.present.get(key)?.entry, entry];
  // Without `native`, the get might be rejected because of its format.
  if (possible.some((each) => each && formatShown(each, format) !== format)) return;
  const listed = async (): Promise<string | undefined> => {
    const { items } = await scenario.awaitCall(
      "list",
      backend.list(ref.kind, ref.namespace, format),
    );
    return items.find((item) => referenceKey(item.ref) === referenceKey(ref))?.revision;
  };
  for (let checks = 0; checks < times; checks++) {
    await new Promise((resolve) => setTimeout(resolve, checks));
    const before = await listed();
    const read = await scenario.awaitCall("get", backend.get(ref, format).catch(missing));
    const states = possible.map((each) => new Map(each && [[key, each]]));
    enforcing("CORE-056", () =>
      assertAmong(
        scenario,
        {
          what: "get after an aborted write (CORE-056)",
          items: read ? [read] : [],
          isInstant: true,
        },
        states,
      ),
    );
    if (before === (await listed()))
      enforcing("CORE-073", () =>
        assertEqual(
          read?.revision,
          before,
          `get ${describeReference(ref)} after an aborted write, compared with a list (CORE-073): revision`,
        ),
      );
  }
}
