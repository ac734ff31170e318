/** WATCH: continuing from a cursor. */

import type { Cursor, ResourceFormat, StoreBackend } from "@engenho/sdk";
import { assertEqual, fail, show } from "../../harness/assertions.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { fixturesOf } from "../../harness/fixtures.ts";
import { type ChangeEvent, recordWatch, type WatchRecorder } from "../../harness/watch-recorder.ts";
import { assertChanges, type ExpectedChange, WriteLog } from "../../harness/write-log.ts";
import {
  calm,
  climb,
  fall,
  fill,
  follow,
  load,
  mark,
  namesakes,
  restart,
  resume,
  retrace,
  scripted,
  scriptedWith,
} from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { watchMust } from "./must.ts";

const resumes = (claims: { readonly resume: boolean }): boolean => claims.resume;

export const watchResumeRequirements: readonly Requirement[] = [
  watchMust({
    id: "WATCH-014",
    title:
      "A watch since a list's cursor delivers exactly the changes after that list, then a bookmark, then live events.",
    why: "List and then watch is how every informer starts, and must be without a seam.",
    fix: "Let a list's cursor name the point at which its items were read, and replay from the change log after it.",
    check: scripted(calm, fill, climb, mark, fall, namesakes, [resume, 2], [resume, 2]),
    appliesTo: resumes,
  }),
  watchMust({
    id: "WATCH-015",
    title:
      "A watch since an event's cursor delivers the changes after that event, and not the event again.",
    why: "After a broken connection a reader goes on from its last event, and handles that one twice if it comes again.",
    fix: "Deliver the changes whose position is greater than the cursor's, not greater or equal.",
    check: scripted(calm, follow, [load, 3], [climb, 2], fall, retrace),
    appliesTo: resumes,
  }),
  watchMust({
    id: "WATCH-016",
    title:
      "A watch since a bookmark's cursor delivers the changes after that bookmark, and no more.",
    why: "Bookmarks let a quiet watch resume cheaply.",
    fix: "Give a bookmark the cursor of the last change before it, and no later one.",
    check: scripted(calm, [load, 2], follow, retrace, climb, retrace),
    appliesTo: resumes,
  }),
  watchMust({
    id: "WATCH-017",
    title:
      "A watch since a cursor that the store does not know begins with a `reset`, the whole present state and a bookmark.",
    why: "A cursor that is unknown means that something may be missed; going on from now would hide it.",
    fix: "Check that a cursor belongs to this store and is still in the log; otherwise send a reset and the state.",
    check: unknownCursorsReset,
  }),
  watchMust({
    id: "WATCH-018",
    title:
      "Where `resume` is false, a watch since any cursor begins with a `reset`, the whole present state and a bookmark.",
    why: "A backend that cannot resume must say so in the stream rather than skip what happened.",
    fix: "Answer every `since` with a reset, the state and a bookmark.",
    check: everyCursorResets,
    appliesTo: (claims) => !claims.resume,
  }),
  watchMust({
    id: "WATCH-031",
    title:
      "A watch since a cursor from before the store was opened anew delivers what was missed, or a `reset` and the present state; it never leaves a gap.",
    why: "Readers outlive restarts of the store, and a silent gap is worse than a reset.",
    fix: "Put something of this opening into every cursor, and answer a cursor of another one with a reset unless the log survives.",
    check: scriptedWith("reopen", climb, mark, [load, 4], restart, [climb, 8], [resume, 2]),
    appliesTo: ({ durability }) => durability !== "none",
  }),
  watchMust({
    id: "WATCH-032",
    title:
      "The bookmark behind the initial state comes before every live event, and a watch since its cursor delivers all of those, however late it was read.",
    why: "A bookmark that runs ahead of events makes a resuming reader miss them.",
    fix: "Fix the bookmark's cursor when the state is read, not when the bookmark is delivered.",
    check: lateBookmarkMissesNothing,
    appliesTo: resumes,
  }),
  watchMust({
    id: "WATCH-035",
    title:
      "A watch since the cursor of an `added` event in the initial state leaves out nothing that came behind that event.",
    why: "A reader may stop in the middle of the replay, and everything behind that point is unknown to it.",
    fix: "Give replayed events a cursor that answers with a reset.",
    check: scripted([load, 3], follow, retrace),
  }),
];

const what = "a resumed watch";

/** What a resumed watch may ask for beside the cursor. */
interface Asked {
  /** Default: every namespace. */
  readonly namespace?: string | undefined;
  /** Default: that of the fixtures. */
  readonly format?: ResourceFormat | undefined;
}

function openSince(
  backend: StoreBackend,
  since: Cursor,
  { namespace, format }: Asked = {},
): Promise<WatchRecorder> {
  const fixtures = fixturesOf(backend);
  return recordWatch(backend, fixtures.kind, namespace, format ?? fixtures.format, { since });
}

/** Fails unless the watch begins with these changes and a bookmark; returns the changes. */
async function assertMissed(
  backend: StoreBackend,
  recorder: WatchRecorder,
  missed: readonly ExpectedChange[],
): Promise<readonly ChangeEvent[]> {
  const changes: ChangeEvent[] = [];
  for (;;) {
    const event = await recorder.next(what);
    if (event.type === "bookmark") break;
    if (event.type === "reset")
      fail(`${what}: a reset came (${event.reason}) although nothing was lost`);
    changes.push(event);
  }
  assertChanges(
    backend,
    changes,
    missed,
    "changes that a resumed watch delivers before its bookmark",
  );
  return changes;
}

/** Fails unless the watch begins with a reset, the present state in list order and a bookmark. */
async function assertFreshStart(
  backend: StoreBackend,
  recorder: WatchRecorder,
  about: string,
  namespace?: string,
): Promise<void> {
  const { type } = await recorder.next(about);
  assertEqual(type, "reset", `${about}: first event`);
  const { kind, format } = fixturesOf(backend);
  const { items } = await backend.list(kind, namespace, format);
  const { added } = await recorder.initialState(about);
  const names = added.map(({ resource }) => resource.ref.name);
  assertEqual(
    names,
    items.map(({ ref }) => ref.name),
    `${about}: state after the reset`,
  );
}

async function unknownCursorsReset({ backend }: CheckContext): Promise<void> {
  const { format, body } = fixturesOf(backend).manifest({ name: "present" });
  await backend.apply(format, body);
  for (const since of ["no such cursor", "-1", "\u{1f4d6}\n", "9".repeat(4_000)]) {
    const recorder = await openSince(backend, since as Cursor);
    await assertFreshStart(backend, recorder, `a watch since ${show(since)}`);
  }
  await assertNarrowStart(backend, "no such cursor" as Cursor);
}

/** A reset too keeps to the namespace that was asked for. */
async function assertNarrowStart(backend: StoreBackend, since: Cursor): Promise<void> {
  const { format, body } = fixturesOf(backend).manifest({
    name: "present-elsewhere",
    namespace: "elsewhere",
  });
  await backend.apply(format, body);
  const recorder = await openSince(backend, since, { namespace: "default" });
  await assertFreshStart(backend, recorder, `${what} with a namespace`, "default");
}

async function everyCursorResets({ backend }: CheckContext): Promise<void> {
  const fixtures = fixturesOf(backend);
  const recorder = await recordWatch(backend, fixtures.kind, undefined, fixtures.format);
  const bookmark = (await recorder.initialState("a watch")).cursor;
  const { format, body } = fixtures.manifest({ name: "present" });
  await backend.apply(format, body);
  const event = (await recorder.nextChange("a watch")).cursor;
  const list = (await backend.list(fixtures.kind, undefined, fixtures.format)).cursor;
  for (const since of [bookmark, event, list])
    await assertFreshStart(backend, await openSince(backend, since), what);
  await assertNarrowStart(backend, list);
}

/** The writes happen before the reader has read anything. */
async function lateBookmarkMissesNothing({ backend }: CheckContext): Promise<void> {
  const fixtures = fixturesOf(backend);
  const before = new WriteLog(backend);
  for (const name of ["one", "two"]) await before.apply(fixtures.manifest({ name }));
  const late = await recordWatch(backend, fixtures.kind, undefined, fixtures.format);
  const seen = before.changes.length;
  await before.apply(fixtures.manifest({ name: "one", value: 1 }));
  await before.delete(fixtures.ref("two"));
  await before.apply(fixtures.manifest({ name: "three" }));

  const { added, cursor } = await late.initialState("a watch that is read late");
  const initial = before.changes.slice(0, seen);
  assertChanges(backend, added, initial, "initial state of a watch that is read late");
  const live = await late.nextChanges(3, "a watch that is read late");
  assertChanges(
    backend,
    live,
    before.changes.slice(seen),
    "live events of a watch that is read late",
  );
  await assertMissed(backend, await openSince(backend, cursor), before.changes.slice(seen));
}
