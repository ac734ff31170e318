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
      "Whatever several clients apply, get and delete at once, one order of their calls explains every answer, and what was answered before a call began comes before it.",
    why: "Two controllers that are told different stories undo each other's work; no test with one client shows it.",
    fix: "Read from one place, and answer a read with what is there at some moment after it was asked: never share the answer to an earlier one.",
    check: answersHaveAnOrder,
    appliesTo: ({ reads }) => reads === "linearizable",
  }),
  concurrencyMust({
    id: "CONC-002",
    title:
      "Where `reads` is `read-your-writes`, one order explains what writes were told, and a client that reads sees its own writes or newer ones and never a revision that it had seen replaced.",
    why: "A client that has seen its write, and then the state before it, writes again.",
    fix: "Keep a client at one replica, or have a replica wait until it knows what that client has seen.",
    check: sessionsGoForward,
    appliesTo: ({ reads }) => reads === "read-your-writes",
  }),
  concurrencyMust({
    id: "CONC-006",
    title:
      "A list that is taken beside writers has its place in the order of their writes: of each resource it shows what a `get` in its place would.",
    why: "A controller that lists after a write was acknowledged relies on finding it.",
    fix: "Answer each list with a state from after it was asked; a list that is under way began too early to be shared.",
    check: scripted(fill, [beside("list"), 4], ...times(3, overlap("replace"))),
    appliesTo: isLinearizable,
  }),
  concurrencyMust({
    id: "CONC-007",
    title: "A list that is taken beside writers shows all of its resources at one instant.",
    why: "Two resources that were never there together are compared by who reads the list.",
    fix: "Take all items from one version of the store: an immutable map, a read transaction, the system's own list call.",
    check: scripted(fill, ...times(2, [beside("list"), 4])),
    appliesTo: isLinearizable,
  }),
  concurrencyMust({
    id: "CONC-008",
    title:
      "A snapshot that is taken beside writers has what was acknowledged before it was asked for, and nothing that was written after it was answered.",
    why: "A backup without the write that was acknowledged before it loses that write.",
    fix: "Begin the snapshot after it was asked for, and never answer with one that was begun for somebody else.",
    check: scripted(fill, [beside("snapshot"), 4], ...times(3, overlap("replace"))),
    appliesTo: (capabilities) =>
      isLinearizable(capabilities) &&
      capabilities.snapshot !== "none" &&
      capabilities.verbs.includes("snapshot"),
  }),
  concurrencyMust({
    id: "CONC-004",
    title:
      "Of several applies and deletes over one revision at once, exactly one takes effect; the others are `conflict`, a delete of what is deleted `not_found`.",
    why: "One client is told that it has deleted what another is told to have replaced.",
    fix: "Compare the revision and write in one step, under the lock or in the statement that also changes it.",
    check: scripted(fill, ...times(8, [race, 4])),
    appliesTo: takesConditions("replace", "delete"),
  }),
  concurrencyMust({
    id: "CONC-009",
    title:
      "While several clients write the same resources, a watch delivers one event for each write that was acknowledged, with its body and revision, in an order that explains what the writers were told.",
    why: "A reader that keeps the state by events ends up with what nobody wrote, or with writes in another order.",
    fix: "Make the event from the entry that was written, inside the turn of the write, and not from a read after it.",
    check: scripted(calm, [follow, 4], [parallel, 12], stall, ...times(3, [parallel, 12])),
    appliesTo: ({ verbs }) => verbs.includes("watch"),
  }),
  concurrencyMust({
    id: "CONC-010",
    title:
      "A watch since the cursor of a list that was taken beside writers continues that list: nothing is missing between them.",
    why: "List, then watch, is how every controller starts: what falls between the two is never seen.",
    fix: "Take items and cursor from the same version of the store, the cursor first where that cannot be.",
    check: scripted(fill, ...times(3, [beside("list"), 6])),
    appliesTo: ({ verbs, resume }) => verbs.includes("watch") && resume,
  }),
  concurrencyMust({
    id: "CONC-005",
    title:
      "A write whose outcome is `unknown` has taken effect by the time a later write of its resource is acknowledged, or never does; one whose outcome is `none` never does.",
    why: "A delete that was given up and arrives late removes what its caller has created since.",
    fix: "Before the next write of the resource, wait for the earlier one or find out what became of it; give each write the revision that it expects.",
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
