/** Concurrency requirements: the results that concurrent clients may get. */

import * as fc from "fast-check";
import { assertProperty } from "../../checks/assert-property.ts";
import { fail } from "../../checks/assertions.ts";
import { HistoryRecorder } from "../../checks/history-recorder.ts";
import { checkLinearizability } from "../../checks/linearizability/check-linearizability.ts";
import type { Operation } from "../../checks/linearizability/operation.ts";
import { failHistory } from "../../checks/linearizability/failed-history.ts";
import { firstImpossible } from "../../checks/linearizability/shortest-illegal.ts";
import {
  abortAtEveryDelay,
  abortOneWrite,
  applyAll,
  forbidResets,
  raceOnRevision,
  raceTwoBatches,
  raceTwoHandles,
  readDuringOneWrite,
  readDuringWrites,
  repeat,
  scenario,
  scenarioNeeding,
  stallReaders,
  verifyAll,
  waitForLateEffects,
  watchAll,
  writeWithoutWaiting,
} from "../../checks/scenarios/index.ts";
import { findStaleRead, relaxReads } from "../../checks/sessions.ts";
import { raceDuringReconnects } from "../../checks/sweep/rival.ts";
import { type Context, withOwnStores } from "../../stores/context.ts";
import { currentScope } from "../../stores/leaks/requirement-scope.ts";
import { allOf } from "../applicability.ts";
import { concurrencyMust, inSection } from "../chapters.ts";
import {
  declares,
  supportsAnyPrecondition,
  supportsPreconditions,
  supportsSnapshot,
  supportsWatch,
} from "../conditions.ts";
import type { Requirement } from "../requirement.ts";
import {
  anyProgram,
  freshRefs,
  type Program,
  readingProgram,
  runProgram,
  type Stage,
} from "./programs.ts";

/** A history is judged by what single calls return, through one handle or two. */
const rulesOfHistories = [
  "CORE-044",
  "CORE-045",
  "CORE-082",
  "CORE-060",
  "CORE-040",
  "CORE-041",
  "CORE-043",
  "CORE-051",
  "CORE-080",
  "EXT-008",
  "CONC-013",
  "CONC-017",
];

export const concurrencyHistoryRequirements: readonly Requirement[] = inSection("concurrency", [
  concurrencyMust({
    id: "CONC-001",
    title:
      'With `reads: "linearizable"`, concurrent applies, gets and deletes are linearizable: one order of the calls, consistent with real time, explains every result.',
    why: "Controllers that see inconsistent histories undo each other's work. Tests with a single client cannot find this.",
    fix: "Answer each read with a state from after the read was called. Never reuse the result of a read that started earlier.",
    cost: "slow",
    reliesOn: rulesOfHistories,
    check: historiesAreLinearizable,
    appliesTo: declares("reads", "linearizable"),
  }),
  concurrencyMust({
    id: "CONC-002",
    title:
      'With `reads: "read-your-writes"`, writes are linearizable, a client sees its own writes or newer ones, and its reads never go back to an older revision.',
    why: "A client that sees its write and then the previous state repeats the write.",
    fix: "Keep each client on one replica, or make a replica wait until it has everything that the client has seen.",
    cost: "slow",
    reliesOn: rulesOfHistories,
    check: sessionGuaranteesHold,
    appliesTo: declares("reads", "read-your-writes"),
  }),
  concurrencyMust({
    id: "CONC-006",
    title:
      "With linearizable reads, a list during concurrent writes shows each resource as a `get` at that point would.",
    why: "A controller that lists after an acknowledged write expects to find that write.",
    fix: "Answer each list with a state from after it was called. Do not share the result of a list that is already in flight.",
    check: scenario(
      applyAll(),
      readDuringWrites({ verb: "list", reads: 4 }),
      ...repeat(3, readDuringOneWrite({ verb: "replace" })),
    ),
    appliesTo: declares("reads", "linearizable"),
  }),
  concurrencyMust({
    id: "CONC-007",
    title:
      "With linearizable reads, a list during concurrent writes shows all of its resources at a single point in time.",
    why: "Otherwise a caller compares versions of resources that never existed together.",
    fix: "Read all items from one version of the store: an immutable map, a read transaction or a single list call to the system.",
    cost: "slow",
    check: scenario(applyAll(), ...repeat(2, readDuringWrites({ verb: "list", reads: 4 }))),
    appliesTo: declares("reads", "linearizable"),
  }),
  concurrencyMust({
    id: "CONC-008",
    title:
      "With linearizable reads, a snapshot during concurrent writes includes every write acknowledged before it was called, and no write called after it resolved.",
    why: "A backup that omits an earlier acknowledged write loses that write.",
    fix: "Start the snapshot after it is called. Do not share the result of a snapshot that is already in flight.",
    check: scenario(
      applyAll(),
      readDuringWrites({ verb: "snapshot", reads: 4 }),
      ...repeat(3, readDuringOneWrite({ verb: "replace" })),
    ),
    appliesTo: allOf(declares("reads", "linearizable"), supportsSnapshot),
  }),
  concurrencyMust({
    id: "CONC-004",
    title:
      "Of several concurrent applies and deletes with the same `ifRevision`, exactly one takes effect. The others reject with `conflict`, or `not_found` for a delete of a deleted resource.",
    why: "Otherwise one client's delete succeeds while another client's apply reports that it replaced the same resource.",
    fix: "Compare the revision and write atomically, under one lock or in one statement.",
    cost: "basic",
    reliesOn: ["CORE-044", "CORE-045", "CORE-082"],
    check: scenario(applyAll(), ...repeat(8, raceOnRevision({ writers: 4 }))),
    appliesTo: supportsPreconditions("replace", "delete"),
  }),
  concurrencyMust({
    id: "CONC-009",
    title:
      "When several clients write the same resources, a watch delivers one event per acknowledged write, with its body and revision, in an order consistent with the writers' results.",
    why: "Otherwise a reader ends up with a state that no client wrote, or applies writes in the wrong order.",
    fix: "Build the event from the written entry while the write still holds its lock, not from a later read.",
    check: scenario(
      forbidResets(),
      watchAll({ formats: 4 }),
      writeWithoutWaiting({ count: 12 }),
      stallReaders(),
      ...repeat(3, writeWithoutWaiting({ count: 12 })),
    ),
    appliesTo: supportsWatch,
  }),
  concurrencyMust({
    id: "CONC-010",
    title:
      "A watch resumed from the cursor of a list taken during concurrent writes misses nothing after that list.",
    why: "Controllers list and then watch. A change that falls between the two is never seen.",
    fix: "Get the items and the cursor from the same version of the store. If that is impossible, get the cursor first.",
    cost: "slow",
    check: scenario(applyAll(), ...repeat(3, readDuringWrites({ verb: "list", reads: 6 }))),
    appliesTo: allOf(supportsWatch, declares("resume", true)),
  }),
  concurrencyMust({
    id: "CONC-005",
    title:
      "A write with outcome `unknown` takes effect before the next write to that resource is acknowledged, or never. A write with outcome `none` never takes effect.",
    why: "An abandoned delete that arrives late removes what its caller has created since.",
    fix: "Before the next write to the resource, wait for the earlier one or find out its result. Send each write with the revision that it expects.",
    cost: "slow",
    reliesOn: ["CORE-056"],
    check: scenario(
      abortAtEveryDelay({ rewrite: true }),
      waitForLateEffects(),
      verifyAll(),
      applyAll(),
      ...repeat(10, abortOneWrite()),
    ),
  }),
  concurrencyMust({
    id: "CONC-013",
    title:
      "In a `shared` store, when two handles concurrently write a resource with the same `ifRevision`, exactly one write takes effect. This holds for creates, replaces and deletes. If the connection of one breaks, at most one does.",
    why: "Replicas rely on `ifRevision` to exclude each other. A lock inside one process cannot do that.",
    fix: "Let the system compare and write in one atomic operation: a transaction, a script or a conditional request. Reading the revision first and then writing leaves a gap for the other handle. A guard that belongs to a connection, such as `WATCH` or a lock, ends with it, so do not let your client reconnect during a write.",
    appliesTo: allOf(declares("sharing", "shared"), supportsAnyPrecondition),
    cost: "basic",
    reliesOn: ["CORE-044", "CORE-045", "CORE-082", "CORE-018", "EXT-008"],
    check: withOwnStores(oneOfTwoHandlesWins),
  }),
  concurrencyMust({
    id: "CONC-017",
    title:
      "In a `shared` store, each of many concurrent writes gets its own result: a conflict on one resource does not affect the write of another.",
    why: "A driver that commits its queued writes together can fail them all for one conflict, or give a write its neighbour's result.",
    fix: 'In a batch, check `expected` for each write, leave out those that fail, and return a result or `"conflict"` for every write, in order.',
    appliesTo: allOf(
      declares("sharing", "shared"),
      supportsPreconditions("create", "replace", "delete"),
    ),
    cost: "basic",
    reliesOn: ["CORE-044", "CORE-045", "CORE-082", "EXT-008", "CONC-013"],
    check: scenarioNeeding("reopen", raceTwoBatches({ rounds: 4 })),
  }),
]);

async function oneOfTwoHandlesWins(context: Context): Promise<void> {
  await scenarioNeeding("reopen", raceTwoHandles({ rounds: 40 }))(context);
  if (context.subject.endpoint === undefined || context.replay !== undefined) return;
  if (currentScope()?.isSmoke === true && !context.isListed) return;
  await raceDuringReconnects(context);
}

/** Uses two handles if the store is shared. */
async function historiesAreLinearizable(context: Context): Promise<void> {
  const { backend, capabilities } = context;
  const isShared = capabilities.sharing === "shared";
  const backends = [backend, ...(isShared ? [await context.openAgain()] : [])] as const;
  await forPrograms(context, anyProgram, backends, (history) =>
    assertOrder(history, { isPerClient: false }),
  );
}

async function sessionGuaranteesHold(context: Context): Promise<void> {
  await forPrograms(context, readingProgram, [context.backend], (history) => {
    const back = findStaleRead(history);
    if (back !== undefined)
      failHistory("a client read an older revision after it had seen a newer one", {
        operations: back,
        wrong: back.at(-1),
        isPerClient: true,
      });
    assertOrder(relaxReads(history), { isPerClient: true });
  });
}

async function forPrograms(
  { seed, full }: Context,
  programs: fc.Arbitrary<Program>,
  backends: Stage["backends"],
  checkHistory: (history: readonly Operation[]) => void,
): Promise<void> {
  let run = 0;
  const numRuns = full ? 150 : 20;
  await assertProperty<[Program, fc.Scheduler]>(
    [programs, fc.scheduler()],
    async (program, scheduler) => {
      const recorder = new HistoryRecorder();
      const refs = freshRefs(backends[0], run++);
      await runProgram(program, scheduler, { backends, refs, recorder });
      checkHistory(recorder.history);
    },
    { seed, numRuns },
  );
}

/** Fails unless the history is linearizable. */
function assertOrder(
  history: readonly Operation[],
  { isPerClient }: { readonly isPerClient: boolean },
): void {
  const what = isPerClient ? "clients that read their own writes" : "concurrent clients";
  const outcome = checkLinearizability(history);
  if (outcome.verdict === "unknown")
    fail(
      `${what}: the search for a valid order of ${history.length} calls gave up after ${outcome.steps} steps`,
    );
  if (outcome.verdict === "illegal") {
    const { resource, operations } = outcome;
    const wrong = firstImpossible(history.filter((each) => each.resource === resource));
    const message = `${what}: no order of the calls on ${resource} explains their results`;
    failHistory(message, { operations, wrong, isPerClient });
  }
}
