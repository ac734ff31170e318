/** Requirements about calls that a network fault hits. */

import { restores, snapshots } from "../../checks/fixtures/snapshot-capabilities.ts";
import {
  type Call,
  catchUp,
  create,
  firstOpen,
  get,
  open,
  reconnect,
  remove,
  replace,
  restore,
  startWatch,
  takeSnapshot,
} from "../../checks/sweep/calls.ts";
import { lostReply, lostRequest, receivesData } from "../../checks/sweep/plan.ts";
import { type LongFault, sweep, sweepSideBySide } from "../../checks/sweep/sweep.ts";
import type { Disturbance } from "../../checks/sweep/trial.ts";
import { isQuick } from "../../stores/check-settings.ts";
import { type Context, withOwnStores } from "../../stores/context.ts";
import type { Arrival } from "../../stores/relay/fault.ts";
import { allOf, type Condition } from "../applicability.ts";
import {
  concurrencyMust,
  concurrencyShould,
  coreMust,
  externalMust,
  inSection,
} from "../chapters.ts";
import { canDisconnect, declares, hasHook, outlivesHandle } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";

/** A second handle can write while the relay holds back the first one. */
const canFallBehind: Condition = allOf(
  declares("sharing", "shared"),
  hasHook("endpoint"),
  hasHook("reopen"),
);

export const networkRequirements: readonly Requirement[] = inSection("concurrency", [
  coreMust({
    id: "CORE-027",
    section: "opening",
    title:
      "If the connection breaks or the server answers with an error while a store opens, the open rejects and releases everything, or the handle has every resource and writes only under its lock, if it needs one.",
    why: "A load that mistakes an error for the end of the data makes resources look deleted.",
    fix: "Let errors of `load` propagate, including those that end an iteration, and never take an error for a missing object or for a granted lock. Close connections and release the lock when opening fails.",
    appliesTo: allOf(canDisconnect, outlivesHandle),
    handles: 6,
    cost: "slow",
    check: withOwnStores((context) => sweep(context, opensOf(context))),
  }),
  concurrencyMust({
    id: "CONC-014",
    title:
      "A write whose connection breaks, or that gets an error reply such as 503, reports what happened: it resolves only if it took effect, and rejects with outcome `none` only if it did not.",
    why: "The server may have acted before the reply was lost. A caller that is told `conflict` or `none` repeats or abandons a write that happened.",
    fix: "Turn off your client's automatic resending of writes. Throw `unavailable` with the outcome `unknown` once a request may have been sent, also for a commit. Let the server check `expected`, so that a late request cannot replace a newer write. A proxy may send 503 after the server has acted.",
    appliesTo: allOf(canDisconnect, outlivesHandle),
    handles: 6,
    cost: "slow",
    reliesOn: ["EXT-014"],
    check: withOwnStores((context) => sweep(context, writesOf(context))),
  }),
  // These two run alone, because a transaction that they stall may lock more than its own store.
  concurrencyMust({
    id: "CONC-015",
    title:
      "A request or reply that arrives after the client has given up on it causes no wrong result, and a late conditional write replaces no newer one.",
    why: "A timeout only ends the wait. The server can still act on the request, and its reply can still arrive.",
    fix: "Give a timeout the outcome `unknown`, and close its connection instead of using it again. Let the server check `expected`.",
    appliesTo: allOf(hasHook("endpoint"), outlivesHandle),
    handles: 16,
    runsAlone: true,
    reliesOn: ["CONC-014", "EXT-020"],
    check: withOwnStores((context) => sweepSideBySide(context, lateMessages(context))),
  }),
  concurrencyShould({
    id: "CONC-016",
    title:
      "A client that goes silent in the middle of a write does not block the other handles of a `shared` store for good.",
    why: "When a host dies, the server keeps its transaction and its locks until TCP gives up, which can take hours.",
    fix: "Write in one round trip, or let the server end an idle transaction or lock within `--timeout`. That limit must also run while a request has arrived only in part. PostgreSQL's does not for a statement with parameters, so use `postgresDialect`, or send simple queries.",
    appliesTo: canFallBehind,
    handles: 16,
    runsAlone: true,
    check: withOwnStores((context) => sweepSideBySide(context, silentWriters(context))),
  }),
  externalMust({
    id: "EXT-020",
    section: "external writes",
    title:
      "If the connection breaks or the server answers with an error while a handle catches up or reconnects, its reads reject or are correct, and it then shows every change.",
    why: "A handle that takes a broken reply for the end of the changes serves an old state, or skips changes for good.",
    fix: "Let errors of `sync` and `changes` propagate. Advance the position only past records that have arrived whole, and discard buffered bytes with their connection.",
    appliesTo: canFallBehind,
    handles: 6,
    cost: "slow",
    check: withOwnStores((context) =>
      sweep(context, [catchUp, reconnect, ...otherReadsOf(context)]),
    ),
  }),
]);

/** Only a hook that both creates and reopens stores must cope with one that is half created. */
function opensOf({ subject }: Context): readonly Call[] {
  const hasOneHook = subject.endpoint !== undefined && subject.open === subject.reopen;
  return hasOneHook ? [open, firstOpen] : [open];
}

export function writesOf({ capabilities }: Context): readonly Call[] {
  return [replace, create, remove, ...(restores(capabilities) ? [restore] : [])];
}

export function readsOf({ capabilities, subject }: Context): readonly Call[] {
  const canRead = canFallBehind(capabilities, subject);
  return canRead && capabilities.externalWrites ? [catchUp] : [];
}

/** A get or snapshot that may lag need not ask the server. */
function otherReadsOf({ capabilities }: Context): readonly Call[] {
  const isCurrent = capabilities.reads === "linearizable";
  return [
    ...(isCurrent ? [get] : []),
    ...(isCurrent && snapshots(capabilities) ? [takeSnapshot] : []),
    ...(capabilities.verbs.includes("watch") ? [startWatch] : []),
  ];
}

/** Enough for a transaction that begins, locks, checks, writes, logs and commits. */
const messagesOfTransaction = 8;

function lateMessages(context: Context): readonly LongFault[] {
  const late = { ending: "hold", meanwhile: "timeout" } as const;
  if (isQuick(context.size)) {
    context.noteSize(
      `${context.size} mode aborted calls instead of waiting for the client's timeouts`,
    );
    return [{ ...lostRequest, ...late, meanwhile: "other calls", call: replace, most: 2 }];
  }
  return [...writesOf(context), open, ...readsOf(context)].flatMap((call) => {
    const most = context.full || call === replace ? messagesOfTransaction : 1;
    const held = (fault: Disturbance): LongFault => ({ ...fault, ...late, call, most });
    if (!receivesData(call)) return [lostRequest, lostReply].map(held);
    return [
      held(lostRequest),
      held({ ...lostReply, arrives: "all but the end" }),
      // Only one of the replies has the rows, and a pause between two rows can look like their end.
      { ...held(lostReply), arrives: "some records", most: messagesOfTransaction },
    ];
  });
}

function silentWriters({ size, full }: Context): readonly LongFault[] {
  const most = isQuick(size) ? 2 : messagesOfTransaction;
  // A server's limit on idle transactions may stop once it has begun to read a request.
  const arrivals: Arrival[] = ["nothing", "all but the end"];
  if (full) arrivals.push("half");
  return arrivals.map((arrives) => ({
    ...lostRequest,
    arrives,
    ending: "hold",
    meanwhile: "other handle",
    call: replace,
    most,
  }));
}
