/** WATCH: what a watch begins with, and how live events follow it. */

import { assertEqual } from "../../harness/assertions.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { fixturesOf } from "../../harness/fixtures.ts";
import { recordWatch } from "../../harness/watch-recorder.ts";
import { beside, calm, fill, follow, load, scripted } from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { watchMust } from "./must.ts";

export const watchReplayRequirements: readonly Requirement[] = [
  watchMust({
    id: "WATCH-001",
    title:
      "A watch first delivers the present state as `added` events in list order, then a bookmark.",
    why: "A reader builds its copy from the replay and acts once the bookmark says that it is whole.",
    fix: "Take the state and register for changes at one instant; deliver the state in list order, and the bookmark last.",
    check: scripted(calm, fill, [load, 12], follow),
  }),
  watchMust({
    id: "WATCH-002",
    title: "A watch of something of which there is nothing delivers a bookmark at once.",
    why: "A controller waits for the bookmark before it starts; without one it waits for ever for a kind that nobody uses.",
    fix: "Send the bookmark after a replay of nothing too.",
    check: emptyStateIsABookmark,
  }),
  watchMust({
    id: "WATCH-011",
    title:
      "Between the initial state and the live events there is no gap and no duplicate, even if the watch is opened while writes are under way.",
    why: "A gap is a change that nobody ever acts on; a duplicate is one that is acted on twice.",
    fix: "Read the state and register in one synchronous step, or register first and drop what the state has already.",
    check: scripted(calm, fill, [beside("watch"), 3]),
  }),
];

async function emptyStateIsABookmark({ backend }: CheckContext): Promise<void> {
  const fixtures = fixturesOf(backend);
  const elsewhere = fixtures.manifest({ name: "elsewhere", namespace: "another" });
  await backend.apply(elsewhere.format, elsewhere.body);
  const recorder = await recordWatch(backend, fixtures.kind, "default", fixtures.format);
  const { type } = await recorder.next("a watch of an empty namespace");
  assertEqual(type, "bookmark", "first event of a watch of an empty namespace");
}
