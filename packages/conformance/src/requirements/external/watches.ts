/** EXT: what watches deliver of what others write. */

import type { StoreBackend } from "@engenho/sdk";
import { assertEqual } from "../../harness/assertions.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { fixturesOf } from "../../harness/fixtures.ts";
import { assertKnowsList, assertQuiet } from "../../harness/sentinel.ts";
import { type ChangeEvent, recordWatch } from "../../harness/watch-recorder.ts";
import {
  calm,
  climb,
  fill,
  flood,
  follow,
  mark,
  outside,
  resume,
  retrace,
  scriptedWith,
  times,
} from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { externalMust, watches } from "./must.ts";
import { applyOwn, othersOf } from "./others.ts";

export const externalWatchRequirements: readonly Requirement[] = [
  externalMust({
    id: "EXT-004",
    title:
      "What others create, replace and remove comes to a watch as `added`, `modified` and `deleted`, with its body; `deleted` carries the last body and revision.",
    why: "A controller that is not told of what others do never does anything about it.",
    fix: "Tell by what was there before whether a change is `added` or `modified`, and keep the last body for `deleted`: systems often tell no more than the name.",
    check: scriptedWith("outside", fill, follow, ...times(2, [outside, 12])),
    appliesTo: watches,
  }),
  externalMust({
    id: "EXT-005",
    title:
      "While others and the backend write resources of their own, a watch delivers one event for each write, and its reader ends up with the listed state.",
    why: "An event that is lost under load is lost for good: its reader is wrong until the next change.",
    fix: "Let one sequence of changes feed the watches, own writes included; a change that is told by the write and by the feed comes twice.",
    check: nothingIsLostOrDoubled,
    appliesTo: watches,
  }),
  externalMust({
    id: "EXT-006",
    title:
      "Changes by others reach the watches of their kind and namespace only, in the format that the watch asks for.",
    why: "A watch of one tenant's namespace shows another's.",
    fix: "Send what others write through the same filter and the same translation as own writes.",
    check: scriptedWith("outside", [follow, 3], [flood, 8], [outside, 12]),
    appliesTo: watches,
  }),
  externalMust({
    id: "EXT-007",
    title:
      "A watch since the cursor of a list, or of an event, delivers the changes that others made after it, and none from before.",
    why: "Who comes back after a pause misses what others did in it.",
    fix: "Give every change a place in one history, and cursors from that; what cannot be had any more is a `reset`.",
    check: scriptedWith(
      "outside",
      calm,
      fill,
      mark,
      follow,
      [outside, 8],
      climb,
      [resume, 2],
      retrace,
    ),
    appliesTo: (capabilities) => watches(capabilities) && capabilities.resume,
  }),
];

async function nothingIsLostOrDoubled(context: CheckContext): Promise<void> {
  const { backend, full } = context;
  const describe = describerOf(backend);
  const others = await othersOf(context);
  const { kind, format } = fixturesOf(context.backend);
  const count = full ? 60 : 20;
  const what = "a watch while others write";
  const watch = await recordWatch(backend, kind, undefined, format);
  await watch.initialState(what);
  const write = async (prefix: string, one: (name: string) => Promise<unknown>): Promise<void> => {
    for (let i = 0; i < count; i++) await one(`${prefix}-${i}`);
  };
  await Promise.all([
    write("own", (name) => applyOwn(backend, { name })),
    write("theirs", (name) => others.put({ name })),
  ]);
  const changes = await watch.nextChanges(2 * count, what);
  const told = changes.map(describe).sort();
  const expected = ["own", "theirs"].flatMap((prefix) =>
    Array.from({ length: count }, (_, i) => `added ${prefix}-${i} 0`),
  );
  assertEqual(told, expected.sort(), `${what}: its events`);
  await assertQuiet(backend, watch, what);
  await assertKnowsList(backend, watch, what);
}

/** Says what an event has told of a resource: "added theirs 1". */
function describerOf(backend: StoreBackend): (event: ChangeEvent) => string {
  const fixtures = fixturesOf(backend);
  return ({ type, resource }) => `${type} ${resource.ref.name} ${fixtures.valueOf(resource)}`;
}
