/** EXT: what the backend's own writes come to beside those of others. */

import { assert, assertEqual, assertRejects } from "../../harness/assertions.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { Fixtures, fixturesOf } from "../../harness/fixtures.ts";
import { keepsBytes } from "../../harness/kind-claims.ts";
import { changesBeforeSentinel } from "../../harness/sentinel.ts";
import { shows } from "../../harness/shows.ts";
import { type ChangeEvent, recordWatch } from "../../harness/watch-recorder.ts";
import { follow, outside, restore, scriptedWith } from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { externalMust, watches } from "./must.ts";
import { applyOwn, assertValue, othersOf, shownMissing, shownValue } from "./others.ts";

export const externalWriteRequirements: readonly Requirement[] = [
  externalMust({
    id: "EXT-008",
    title:
      "With `ifRevision`, a write over a revision that others have replaced (even if its bytes are back) or removed, or that creates what others have created, is `conflict` (`conflict` or `not_found` for a delete of what is gone) and changes nothing, whether or not the change was shown yet; over theirs it goes through.",
    why: "The check is there for two writers; one that asks only what this handle knows lets the slower one win.",
    fix: "Compare in the system, in the statement that also writes (a transaction's condition, `resourceVersion`, an index).",
    check: conditionsCountOthers,
    appliesTo: (...setup) => new Fixtures(...setup).preconditions.length > 0,
  }),
  externalMust({
    id: "EXT-009",
    title:
      "`apply` and `delete` tell what they met of what others have written: `created`, `replaced`, `unchanged` and `not_found` are true of the system, at once where `reads` is `linearizable`.",
    why: "A caller that is told `unchanged` believes that its manifest is in force.",
    fix: "Find out what is there before you refuse or call something unchanged; write under the condition that it is still what you judged by.",
    check: answersCountOthers,
  }),
  externalMust({
    id: "EXT-010",
    title:
      "An own write that was acknowledged is not overtaken by a change that others made before it: no later read and no later event shows that change.",
    why: "The caller was told that its write is done, and its reader ends up with the state before it.",
    fix: "Take changes over in the system's order only, and answer a write when its own change has come.",
    check: ownWritesStay,
    appliesTo: watches,
  }),
  externalMust({
    id: "EXT-011",
    title:
      "A restore replaces what others have written too; what they write while it runs is there afterwards or not, and a watch gets a `reset` and ends up with the listed state.",
    why: "A restore that leaves what others have added gives a state that nobody ever saved.",
    fix: "Compare the snapshot with what the system has now, not with what this handle knew when it was opened.",
    check: scriptedWith("outside", follow, [outside, 6], [restore, 3], [outside, 3]),
    appliesTo: (capabilities) =>
      watches(capabilities) &&
      capabilities.verbs.includes("restore") &&
      capabilities.restore !== "none",
  }),
];

/** What others do to a resource. Changed back, it has the same bytes and another revision. */
const acts = ["replaced", "removed", "changed and changed back"] as const;

/** Nothing asks for the change before the write does. */
async function conditionsCountOthers(context: CheckContext): Promise<void> {
  const { backend } = context;
  const others = await othersOf(context);
  const fixtures = fixturesOf(backend);
  const has = (one: (typeof fixtures.preconditions)[number]): boolean =>
    fixtures.preconditions.includes(one);
  const refused = async (
    verb: "apply" | "delete",
    name: string,
    act: (typeof acts)[number],
  ): Promise<void> => {
    const what = `${verb} over what others ${act}`;
    const { ref, revision } = await applyOwn(backend, { name, value: "old" });
    const isBack = act === "changed and changed back";
    const value = isBack ? "old" : "theirs";
    const theirs = fixtures.manifest({ name, value });
    if (isBack) await others.put({ name, value: "theirs" });
    await (act === "removed" ? others.remove(ref) : others.put({ name, value }));
    const { format, body } = fixtures.manifest({ name, value: "ours" });
    const options = { ifRevision: revision };
    const write =
      verb === "apply" ? backend.apply(format, body, options) : backend.delete(ref, options);
    const isGone = verb === "delete" && act === "removed";
    await assertRejects(write, isGone ? ["conflict", "not_found"] : "conflict", what);
    if (act === "removed") return shownMissing(backend, ref, what);
    let shown = revision;
    await shows(backend, async () => {
      ({ revision: shown } = await assertValue(backend, theirs, value, what));
      assert(shown !== revision, `${what}: get shows the revision from before`);
    });
    if (verb === "apply") await backend.apply(format, body, { ifRevision: shown });
    else await backend.delete(ref, { ifRevision: shown });
  };
  for (const [number, act] of acts.entries()) {
    if (has("replace")) await refused("apply", `applied-${number}`, act);
    if (has("delete")) await refused("delete", `deleted-${number}`, act);
  }
  if (!has("create")) return;
  const created = await others.put({ name: "created", value: "theirs" });
  const { format, body } = fixtures.manifest({ name: "created", value: "ours" });
  const creating = backend.apply(format, body, { ifRevision: "absent" });
  await assertRejects(creating, "conflict", "creating what others created");
  await shownValue(backend, created, "theirs", "creating what others created");
  await others.remove(created.ref);
  await shownMissing(backend, created.ref, "what others removed");
  await backend.apply(format, body, { ifRevision: "absent" });
}

async function answersCountOthers(context: CheckContext): Promise<void> {
  const { backend, capabilities } = context;
  const others = await othersOf(context);
  const told = async (value: string, expected: string, what: string): Promise<void> => {
    const { operation } = await applyOwn(backend, { name: "a", value });
    assertEqual(operation, expected, `what apply tells ${what}`);
  };
  // Where reads need not be current, neither need answers: there the change is shown first.
  const isCurrent = capabilities.reads === "linearizable";
  const theirs = async (value: string): Promise<void> => {
    const manifest = await others.put({ name: "a", value });
    if (!isCurrent) await shownValue(backend, manifest, value, "what others wrote");
  };
  const { ref } = fixturesOf(backend).manifest({ name: "a" });
  const removed = async (): Promise<void> => {
    await others.remove(ref);
    if (!isCurrent) await shownMissing(backend, ref, "what others removed");
  };
  await theirs("1");
  await told("2", "replaced", "of what others created");
  await removed();
  await told("2", "created", "of what others removed");
  await theirs("3");
  await told("2", "replaced", "of its own bytes over what others replaced");
  await theirs("4");
  if (keepsBytes(capabilities, ref.kind))
    await told("4", "unchanged", "of the bytes that others wrote");
  await removed();
  await assertRejects(backend.delete(ref), "not_found", "delete of what others removed");
  await theirs("5");
  await backend.delete(ref);
  await shownMissing(backend, ref, "what others created and the backend deleted");
}

/** Round after round others write first; whatever is late comes into a later round. */
async function ownWritesStay(context: CheckContext): Promise<void> {
  const { backend, full } = context;
  const others = await othersOf(context);
  const fixtures = fixturesOf(backend);
  const { kind, format } = fixtures;
  const what = "a watch of a resource that others write first";
  const watch = await recordWatch(backend, kind, undefined, format);
  await watch.initialState(what);
  const last = (full ? 50 : 15) - 1;
  const order: string[] = [];
  for (let round = 0; round <= last; round++) {
    const manifest = await others.put({ name: "a", value: `${round}x` });
    await applyOwn(backend, { name: "a", value: `${round}y` });
    await assertValue(backend, manifest, `${round}y`, "an own write over an older change");
    const { items } = await backend.list(kind, undefined, format);
    assertEqual(
      items.map((item) => fixtures.valueOf(item)),
      [`${round}y`],
      "a list after an own write over an older change",
    );
    order.push(`${round}x`, `${round}y`);
  }
  const changes: ChangeEvent[] = [];
  // Changes in quick succession may come as one; the last always comes.
  for (let value: string | undefined; value !== order.at(-1);) {
    const change = await watch.nextChange(what);
    value = fixtures.valueOf(change.resource);
    changes.push(change);
  }
  let latest = -1;
  for (const { type, resource } of [
    ...changes,
    ...(await changesBeforeSentinel(backend, watch, what)),
  ]) {
    const value = fixtures.valueOf(resource) ?? "nothing";
    const position = order.indexOf(value);
    assert(
      type !== "deleted" && position > latest,
      `${what}: ${value} comes after ${order[latest]}`,
    );
    latest = position;
  }
  await assertValue(
    backend,
    fixturesOf(context.backend).manifest({ name: "a" }),
    `${last}y`,
    "in the end",
  );
}
