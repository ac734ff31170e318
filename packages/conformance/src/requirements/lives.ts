/**
 * Lives of a store beside a model of it, for each profile. The scripts go where backends have their limits: sizes are a little beyond
 * the usual pages, batches and logs of 128, 1,024 and 2,048. The deck behind them is dealt at random.
 */

import {
  type Script,
  abort,
  acknowledge,
  agree,
  alike,
  apply,
  back,
  beside,
  breakDown,
  chorus,
  churn,
  climb,
  closeBusy,
  compare,
  crash,
  crashIn,
  crowd,
  damage,
  disconnect,
  disturb,
  endRestoring,
  everyFormat,
  fall,
  fill,
  firstCalls,
  firstCallsAfterOthers,
  flood,
  follow,
  hold,
  join,
  kill,
  lag,
  lapse,
  leave,
  living,
  load,
  longest,
  mark,
  move,
  namesakes,
  near,
  outlive,
  outside,
  overlap,
  parallel,
  race,
  recover,
  refuse,
  remove,
  reopen,
  respell,
  restart,
  restore,
  resume,
  retrace,
  rollBack,
  scripted,
  shorten,
  silence,
  sizes,
  snapshot,
  spoil,
  stall,
  swap,
  times,
  together,
  translate,
  triples,
  undo,
  unload,
  unwatch,
  watch,
  write,
} from "../harness/lives/index.ts";
import { paces } from "../harness/lives/pause.ts";
import { concurrencyMust } from "./concurrency/must.ts";
import { durabilityMust } from "./durability/must.ts";
import { externalMust } from "./external/must.ts";
import type { Requirement } from "./requirement.ts";
import { restores } from "../harness/snapshot-claims.ts";
import { snapshotMust } from "./snapshot/must.ts";
import { watchMust } from "./watch/must.ts";

const writes = [...times(4, apply), ...times(2, remove)];
const verbs = ["apply", "delete", "restore"] as const;
const overlaps = (["create", "replace", "delete", "restore"] as const).map(overlap);

export const answersFollow: Requirement = concurrencyMust({
  id: "CONC-003",
  title:
    "Whatever one client calls one after another, each answer is the one that follows from those before it.",
  why: "Bugs of state need two or three calls to show: a body that comes back, a delete after a conflict.",
  fix: "Read the calls that the failure tells one by one; the last answer is the wrong one.",
  isBroad: true,
  check: living(
    [
      [follow, [alike("name"), 100], [alike("namespace"), 100], [alike("kind"), 30], move],
      [[longest, 8], everyFormat("watches"), compare, reopen, move],
      [follow, [sizes, 1_100], compare, reopen, move, restart, follow, shorten, compare],
      [mark, follow, near, [resume, 2], kill, compare, shorten, translate, respell],
      [follow, namesakes, [refuse, 130], [climb, 12], back],
    ],
    [...writes, back, respell, [write, 20], compare],
  ),
});

export const overlappingCalls: Requirement = concurrencyMust({
  id: "CONC-011",
  title:
    "However calls overlap in the life of a store (reads of one resource, writes that are not waited for, calls that are aborted), it holds what its answers have said.",
  why: "What two calls do to each other once is found in a third, weeks later.",
  fix: "Look at what calls of one resource share: caches, queues, signals.",
  isBroad: true,
  check: living(
    [
      [
        follow,
        [triples, 54],
        ...times(6, [parallel, 30]),
        [parallel, 150],
        [swap, 20],
        fill,
        ...times(20, [race, 2]),
      ],
      [fill, ...times(6, together, ...overlaps), restart, together],
      [fill, follow, ...times(30, abort)],
      [fill, ...times(2, [beside("list"), 12], [beside("snapshot"), 12], [beside("watch"), 3])],
    ],
    [...writes, ...overlaps, ...times(3, abort, [race, 6]), [parallel, 20], together, watch],
  ),
});

export const largeStores: Requirement = concurrencyMust({
  id: "CONC-012",
  title:
    "A store with more than a thousand resources, or after more than a thousand overlapping writes, keeps every promise that a small one keeps.",
  why: "Reads in pages and compactions take several steps, and only a large store has writes between them.",
  fix: "Read all pages at one version of the store; keep the writes that arrive while a log is compacted.",
  isBroad: true,
  check: living(
    [
      [
        fill,
        mark,
        follow,
        stall,
        [load, 1_100],
        [resume, 2],
        compare,
        restart,
        [beside("list"), 2],
        [beside("snapshot"), 2],
        [beside("watch"), 1],
        compare,
        [unload, 1_050],
      ],
      [[load, 6], restart, [unload, 2], follow, [churn(6), 1_100]],
    ],
    [[load, 20], [unload, 15], [churn(3), 30], reopen],
  ),
});

export const silentWatches: Requirement = watchMust({
  id: "WATCH-038",
  title:
    "After a long silence a watch delivers the next change, or rejects with `unavailable` or `timeout`; it never ends or falls behind without a word.",
  why: "Most watches are silent for most of their time, and their readers take silence for no change.",
  fix: "Look at idle timeouts and at what expires by age. A connection that is made anew goes on from the last position.",
  check: scripted(fill, mark, follow, [load, 3], silence),
});

export const readersKnowTheState: Requirement = watchMust({
  id: "WATCH-034",
  title:
    "Whatever is written and however slowly it reads, a reader that follows the rules of `WatchEvent` ends up with the listed state.",
  why: "This is the promise that everything built on a watch rests on: follow the rules, and your copy is true.",
  fix: "Run it alone with the seed of the failure, and follow the one watch that the message names.",
  isBroad: true,
  check: living(
    [
      [[lag, 2_200], kill, [lag, 12]],
      [
        [lapse(3), 10],
        retrace,
        [lapse(1), 5],
        [lapse(10), 5],
        [restore, 4],
        [write, 10],
        rollBack,
        fill,
      ],
      [fill, follow, [load, 8], [write, 20], retrace, [restore, 6], [write, 6], retrace],
      [[crowd, 70], [follow, 4], respell, back, fill, stall, [restore, 3], [restore, 3], fill],
      ...[restart, kill, rollBack].map((end): Script => [
        [climb, 3],
        mark,
        [load, 4],
        fall,
        mark,
        end,
        [resume, 4],
        fill,
        [write, 30],
        [resume, 4],
        end,
        [climb, 12],
        [resume, 8],
      ]),
    ],
    [
      ...writes,
      ...times(3, watch, watch, unwatch, hold),
      [lapse(2), 3],
      [write, 20],
      [parallel, 20],
      [restore, 8],
      compare,
      reopen,
    ],
  ),
});

export const wholeStores: Requirement = snapshotMust({
  id: "SNAP-024",
  title:
    "However many resources a store has had, restored, deleted and been given again, its lists, snapshots and counts are those of what is there.",
  why: "Pages, batches and caches are right for ten resources and wrong for the thousand and first.",
  fix: "Look at what is cut into parts: pages of lists, batches of a restore, and what is left of the state before it.",
  appliesTo: restores,
  isBroad: true,
  check: living(
    [
      [fill, [spoil, 1_100], [restore, 2_100], restart, compare, [restore, 3]],
      [fill, [endRestoring, 1_100], [restore, 3]],
      [
        fill,
        snapshot,
        follow,
        ...times(2, rollBack, [write, 10], rollBack, rollBack, kill),
        ...times(12, [restore, 2], restart),
      ],
      [
        fill,
        follow,
        ...times(5, [disturb("abort"), 30], [disturb("restore"), 12], [spoil, 8], apply),
      ],
    ],
    [
      ...writes,
      [load, 30],
      [unload, 20],
      ...times(2, [restore, 20], snapshot, rollBack, reopen, watch),
      [disturb("abort"), 10],
      [spoil, 10],
      move,
    ],
  ),
});

export const survivingLives: Requirement = durabilityMust({
  id: "DUR-024",
  title:
    "However often a store is closed, cut off, damaged and opened anew, it has what it has acknowledged since its beginning.",
  why: "What one opening leaves behind is met by the next but one.",
  fix: "Look at what is kept beside the resources: counters, positions, logs, and what clears them.",
  isBroad: true,
  check: living(
    [
      [
        fill,
        ...firstCalls,
        ...paces.flatMap((pace) => times(2, [join(pace), 20], [closeBusy, 20], closeBusy)),
      ],
      ...[restart, kill].flatMap((end): Script[] => [
        [[climb, 12], end, [climb, 3], fall, end, [climb, 3], fall, end, end, [climb, 3]],
        [[climb, 3], end, fall, [climb, 3], end, rollBack, end, [climb, 3]],
      ]),
      [
        fill,
        snapshot,
        [climb, 3],
        rollBack,
        restart,
        [climb, 140],
        fall,
        restart,
        restart,
        [climb, 3],
      ],
      [
        ...paces.flatMap((pace) => times(2, [acknowledge(pace), 8])),
        [acknowledge(), 12],
        [acknowledge(), 140],
      ],
      [
        [load, 6],
        [restore, 2],
        [churn(1), 1_100],
        restart,
        compare,
        ...times(6, [churn(1), 45], restart, [write, 10], kill),
      ],
      ...verbs.map((verb): Script => [
        fill,
        follow,
        hold,
        shorten,
        breakDown(verb),
        [damage(verb), verb === "apply" ? 300 : 1],
      ]),
      // Twice, for each way to end.
      ...(["writes", "restore"] as const).map((verb) =>
        [0, 1, 2, 3, 4, 5, 7, 10].flatMap((at) => times(2, recover(verb, at))),
      ),
    ],
    [
      ...writes,
      ...times(2, [crash, 8], reopen, back, watch),
      [crash, 12],
      [crashIn("restore"), 10],
      damage("delete"),
      breakDown("apply"),
      [write, 30],
      [restore, 10],
      snapshot,
      rollBack,
    ],
  ),
});

export const livesWithOthers: Requirement = externalMust({
  id: "EXT-013",
  title:
    "However many handles a store has, and however many other clients write to it, each handle comes to know the same state.",
  why: "A client that acts on a copy that has missed one change undoes what others did.",
  fix: "Look at how a handle that opens joins its first load to the changes that follow it.",
  isBroad: true,
  check: living(
    [
      [fill, ...paces.flatMap((pace) => times(5, [join(pace), pace === "callbacks" ? 40 : 200]))],
      [
        fill,
        follow,
        [join(), 4],
        follow,
        ...times(3, [chorus, 30], [race, 4], ...times(12, [race, 2])),
        [restore, 6],
        agree,
        [write, 30],
        agree,
        [resume, 8],
        leave,
        fill,
        agree,
      ],
      [fill, ...firstCallsAfterOthers, follow, undo],
      [join(), follow, join(), follow, outlive],
      [
        [flood, 20],
        mark,
        follow,
        [flood, 1_100],
        [resume, 2],
        [join("turns"), 100],
        [join("milliseconds"), 200],
        [flood, 140],
        rollBack,
        agree,
      ],
    ],
    [
      ...writes,
      ...times(3, [outside, 3], [join(), 6], watch),
      leave,
      unwatch,
      back,
      [race, 6],
      [restore, 10],
      agree,
    ],
  ),
});

export const lostConnections: Requirement = externalMust({
  id: "EXT-014",
  title:
    "A handle whose connection breaks and comes back shows what others wrote meanwhile; its watches deliver it, start over, or reject with `unavailable` or `timeout`.",
  why: "Notifications that are sent while a client is away are lost, and its cache would stay wrong for good.",
  fix: "After connecting again, go on from the last position that was seen, or load everything anew.",
  appliesTo: (_, subject) => subject?.disconnect !== undefined,
  check: scripted(fill, follow, [disconnect, 8], compare, [write, 4]),
});
