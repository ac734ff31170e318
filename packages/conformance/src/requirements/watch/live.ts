/** WATCH: what writes show up as, and in what order. */

import {
  back,
  calm,
  climb,
  crowd,
  fall,
  fill,
  follow,
  lapse,
  parallel,
  refuse,
  repeat,
  scripted,
  shorten,
  unload,
} from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { watchMust } from "./must.ts";

export const watchLiveRequirements: readonly Requirement[] = [
  watchMust({
    id: "WATCH-003",
    title:
      "A create, a replacement and a delete come as `added`, `modified` and `deleted`, with the reference, body and revision of the write.",
    why: "The three types are all that a reader goes by: a wrong one makes it create what is there, or keep what is gone.",
    fix: "Decide the type by what was stored before the write, and take body and revision from the write itself.",
    check: scripted(calm, follow, back, fill),
  }),
  watchMust({
    id: "WATCH-004",
    title: "`deleted` carries the last body and the last live revision.",
    why: "Cleanup needs to know what was deleted: its finalizers, its address, its owner.",
    fix: "Keep the entry that the delete removed, and send it with the revision that it had.",
    check: scripted(fill, follow, shorten, [unload, 9]),
  }),
  watchMust({
    id: "WATCH-005",
    title: "An apply that is `unchanged` makes no event.",
    why: "Events without a change start reconcile loops that never come to rest.",
    fix: "Tell the watches after the comparison of bytes, and only if something was written.",
    check: scripted(calm, fill, follow, repeat, shorten),
  }),
  watchMust({
    id: "WATCH-006",
    title: "A write that is refused makes no event.",
    why: "A reader would act on a state that never was.",
    fix: "Tell the watches when the system has confirmed the write, not when it is tried.",
    check: scripted(calm, follow, refuse, shorten),
  }),
  watchMust({
    id: "WATCH-012",
    title: "The events of one resource come in the order of its writes, one for each write.",
    why: "Events out of order leave a reader with an old version for good.",
    fix: "Send from the place where writes are put in order, and await nothing between the write and the send.",
    check: scripted(follow, back, [parallel, 20], [lapse(3), 3]),
  }),
  watchMust({
    id: "WATCH-013",
    title: "Each of several watches gets every event.",
    why: "With several controllers on one store each needs the whole story.",
    fix: "Give every watch a queue of its own; an iterator over a shared one splits the events among its readers.",
    check: scripted(calm, [crowd, 50]),
  }),
  watchMust({
    id: "WATCH-033",
    title:
      "A resource that is deleted and created again comes as `deleted` and then `added`, with a revision that it never had.",
    why: "A resource that was made anew is another one: its owner, its address and its history are not the old one's.",
    fix: "Do not fold the queue by reference, and mint a revision at each creation.",
    check: scripted(calm, follow, climb, fall, climb),
  }),
];
