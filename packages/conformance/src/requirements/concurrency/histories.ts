/** CONC: what clients that work at once may be told. */

import fc, { type Arbitrary, type Scheduler } from "fast-check";
import type { Capabilities } from "@engenho/sdk";
import { fail } from "../../checkers/assertions.ts";
import { assertProperty } from "../../checkers/assert-property.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { HistoryRecorder } from "../../checkers/history-recorder.ts";
import { checkLinearizability } from "../../checkers/linearizability/check-linearizability.ts";
import type { Operation } from "../../checkers/linearizability/operation.ts";
import { showBriefly } from "../../checkers/linearizability/show-history.ts";
import {
  abort,
  abortEach,
  beside,
  calm,
  compare,
  fill,
  follow,
  linger,
  overlap,
  parallel,
  race,
  scripted,
  stall,
  times,
} from "../../scenarios/index.ts";
import { relaxReads, wayBack } from "../../checkers/sessions.ts";
import { concurrencyMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { takesConditions } from "../takes-anything.ts";
import {
  anyProgram,
  freshRefs,
  type Program,
  readingProgram,
  runProgram,
  type Stage,
} from "./programs.ts";

export const concurrencyHistoryRequirements: readonly Requirement[] = [
  concurrencyMust({
    id: "CONC-001",
    title:
      'With `reads: "linearizable"`, concurrent applies, gets and deletes are linearizable: one order of the calls, consistent with real time, explains every result.',
    why: "Controllers that see inconsistent histories undo each other's work. Tests with a single client cannot find this.",
    fix: "Answer each read with a state from after the read was called. Never reuse the result of a read that started earlier.",
    check: answersHaveAnOrder,
    appliesTo: ({ reads }) => reads === "linearizable",
  }),
  concurrencyMust({
    id: "CONC-002",
    title:
      'With `reads: "read-your-writes"`, writes are linearizable, a client sees its own writes or newer ones, and its reads never go back to an older revision.',
    why: "A client that sees its write and then the previous state repeats the write.",
    fix: "Keep each client on one replica, or make a replica wait until it has everything that the client has seen.",
    check: sessionsGoForward,
    appliesTo: ({ reads }) => reads === "read-your-writes",
  }),
  concurrencyMust({
    id: "CONC-006",
    title:
      "With linearizable reads, a list during concurrent writes shows each resource as a `get` at that point would.",
    why: "A controller that lists after an acknowledged write expects to find that write.",
    fix: "Answer each list with a state from after it was called. Do not share the result of a list that is already in flight.",
    check: scripted(fill, [beside("list"), 4], ...times(3, overlap("replace"))),
    appliesTo: isLinearizable,
  }),
  concurrencyMust({
    id: "CONC-007",
    title:
      "With linearizable reads, a list during concurrent writes shows all of its resources at a single point in time.",
    why: "Otherwise a caller compares versions of resources that never existed together.",
    fix: "Read all items from one version of the store: an immutable map, a read transaction or a single list call to the system.",
    check: scripted(fill, ...times(2, [beside("list"), 4])),
    appliesTo: isLinearizable,
  }),
  concurrencyMust({
    id: "CONC-008",
    title:
      "With linearizable reads, a snapshot during concurrent writes includes every write acknowledged before it was called, and no write called after it resolved.",
    why: "A backup that omits an earlier acknowledged write loses that write.",
    fix: "Start the snapshot after it is called. Do not share the result of a snapshot that is already in flight.",
    check: scripted(fill, [beside("snapshot"), 4], ...times(3, overlap("replace"))),
    appliesTo: (capabilities) =>
      isLinearizable(capabilities) &&
      capabilities.snapshot !== "none" &&
      capabilities.verbs.includes("snapshot"),
  }),
  concurrencyMust({
    id: "CONC-004",
    title:
      "Of several concurrent applies and deletes with the same `ifRevision`, exactly one takes effect. The others reject with `conflict`, or `not_found` for a delete of a deleted resource.",
    why: "Otherwise one client is told that it deleted a resource while another is told that it replaced it.",
    fix: "Compare the revision and write atomically, under one lock or in one statement.",
    check: scripted(fill, ...times(8, [race, 4])),
    appliesTo: takesConditions("replace", "delete"),
  }),
  concurrencyMust({
    id: "CONC-009",
    title:
      "When several clients write the same resources, a watch delivers one event per acknowledged write, with its body and revision, in an order consistent with the writers' results.",
    why: "Otherwise a reader ends up with a state that no client wrote, or applies writes in the wrong order.",
    fix: "Build the event from the written entry while the write still holds its lock, not from a later read.",
    check: scripted(calm, [follow, 4], [parallel, 12], stall, ...times(3, [parallel, 12])),
    appliesTo: ({ verbs }) => verbs.includes("watch"),
  }),
  concurrencyMust({
    id: "CONC-010",
    title:
      "A watch resumed from the cursor of a list taken during concurrent writes misses nothing after that list.",
    why: "Controllers list and then watch. A change that falls between the two is never seen.",
    fix: "Get the items and the cursor from the same version of the store. If that is impossible, get the cursor first.",
    check: scripted(fill, ...times(3, [beside("list"), 6])),
    appliesTo: ({ verbs, resume }) => verbs.includes("watch") && resume,
  }),
  concurrencyMust({
    id: "CONC-005",
    title:
      "A write with outcome `unknown` takes effect before the next write to that resource is acknowledged, or never. A write with outcome `none` never takes effect.",
    why: "An abandoned delete that arrives late removes what its caller has created since.",
    fix: "Before the next write to the resource, wait for the earlier one or find out its result. Send each write with the revision that it expects.",
    check: scripted(abortEach(true), linger, compare, fill, ...times(10, abort)),
  }),
];

/** Through two handles where the store can be shared. */
async function answersHaveAnOrder(context: CheckContext): Promise<void> {
  const { backend, capabilities } = context;
  const isShared = capabilities.sharing === "shared";
  const backends = [backend, ...(isShared ? [await context.openAgain()] : [])] as const;
  await forPrograms(context, anyProgram, backends, (history) =>
    assertOrder(history, "clients that work at once"),
  );
}

async function sessionsGoForward(context: CheckContext): Promise<void> {
  await forPrograms(context, readingProgram, [context.backend], (history) => {
    const back = wayBack(history);
    if (back !== undefined) fail(`a client is led back: ${showBriefly(back)}`);
    assertOrder(relaxReads(history), "clients that read their own writes");
  });
}

async function forPrograms(
  { seed, full }: CheckContext,
  programs: Arbitrary<Program>,
  backends: Stage["backends"],
  judge: (history: readonly Operation[]) => void,
): Promise<void> {
  let run = 0;
  await assertProperty<[Program, Scheduler]>(
    [programs, fc.scheduler()],
    async (program, scheduler) => {
      const recorder = new HistoryRecorder();
      const refs = freshRefs(backends[0], run++);
      await runProgram(program, scheduler, { backends, refs, recorder });
      judge(recorder.history);
    },
    { seed, numRuns: full ? 150 : 20 },
  );
}

/** Fails unless one order of the calls explains every answer. The first line tells it briefly, the others show it. */
function assertOrder(history: readonly Operation[], what: string): void {
  const outcome = checkLinearizability(history);
  if (outcome.verdict === "unknown")
    fail(`${what}: no order of ${history.length} calls was found in ${outcome.steps} steps`);
  if (outcome.verdict === "illegal") {
    const brief = `${what}: no order explains ${showBriefly(outcome.operations)}`;
    fail([brief, ...outcome.lines].join("\n"));
  }
}

function isLinearizable({ reads }: Capabilities): boolean {
  return reads === "linearizable";
}
