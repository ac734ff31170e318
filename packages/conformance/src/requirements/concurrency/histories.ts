/** CONC: what clients that work at once may be told. */

import fc, { type Arbitrary, type Scheduler } from "fast-check";
import { fail } from "../../harness/assertions.ts";
import { assertProperty } from "../../harness/assert-property.ts";
import type { CheckContext } from "../../harness/check-context.ts";
import { HistoryRecorder } from "../../harness/history-recorder.ts";
import { checkLinearizability } from "../../harness/linearizability/check-linearizability.ts";
import type { Operation } from "../../harness/linearizability/operation.ts";
import { showBriefly } from "../../harness/linearizability/show-history.ts";
import { relaxReads, wayBack } from "../../harness/sessions.ts";
import { concurrencyMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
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
