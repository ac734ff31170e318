/** Draws a failed concurrent history with the numbers, handles and revisions of its trace. */

import { show } from "../../checks/assertions.ts";
import { entryOf, type FailedHistory } from "../../checks/linearizability/failed-history.ts";
import type { Operation } from "../../checks/linearizability/operation.ts";
import { drawBars, inColumns } from "../../checks/linearizability/show-history.ts";
import type { HistoryEntry } from "../../stores/history/history-entry.ts";
import { describeResult, showToken } from "./describe-entry.ts";
import type { HistoryLine } from "./history-lines.ts";
import { wrongMark } from "./wrong-mark.ts";

/**
 * @example
 * #2 h1  ├─┤          apply "1"  → created, revision "1"
 * #4 h1      ├─┤      apply "0"  → replaced, revision "3"
 * #5 h2          ├─┤  get        → "1", revision "1"  ← wrong
 */
export function drawTimeline(
  { operations, isPerClient }: FailedHistory,
  lines: readonly HistoryLine[],
): string[] {
  const calls = lines.flatMap((line) => {
    const operation = operations.find((each) => entryOf(each) === line.entry);
    return operation === undefined ? [] : [{ ...line, operation }];
  });
  // The operations' own times may have been widened for the check.
  const bars = drawBars(
    calls.map(({ entry }) => ({ call: entry.startedAt, return: entry.settledAt ?? Infinity })),
  );
  return inColumns(
    calls.map(({ name, entry, operation, isSuspect }, index) => [
      isPerClient ? `${name}, client ${operation.client}` : name,
      bars[index] ?? "",
      describeInput(operation),
      `→ ${describeOutput(operation, entry)}${isSuspect ? `  ${wrongMark}` : ""}`,
    ]),
  );
}

function describeInput({ input }: Operation): string {
  if (input.verb === "get") return "get";
  const { ifRevision } = input;
  const call = input.verb === "apply" ? `apply ${show(input.body)}` : "delete";
  return ifRevision === undefined ? call : `${call}, ifRevision ${showToken(ifRevision)}`;
}

/** The trace gives only the size of a body, but here its value can be what is wrong. */
function describeOutput({ result }: Operation, entry: HistoryEntry): string {
  if (result.type !== "found") return describeResult(entry);
  return `${show(result.body)}, revision ${showToken(result.revision)}`;
}
