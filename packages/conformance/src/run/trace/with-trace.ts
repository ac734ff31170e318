/** Adds the calls that led to a problem: an excerpt for the report, and all for the details. */

import { entryOf, failedHistoryOf } from "../../checks/linearizability/failed-history.ts";
import type { OpenStores } from "../../stores/open-stores.ts";
import { errorsBehind, type Finding, type ProblemWithErrors } from "../findings.ts";
import { excerpt } from "./excerpt.ts";
import { historyLines } from "./history-lines.ts";
import { drawTimeline } from "./timeline.ts";

export function withTrace(finding: Finding, stores: OpenStores): ProblemWithErrors {
  const { at, isTimeLimit: _isTimeLimit, isWrongAnswer: _isWrongAnswer, error, ...facts } = finding;
  const errors = errorsBehind(finding, stores.hookErrors);
  const problem = { ...facts, errors, message: stores.withoutPaths(facts.message) };
  const history = failedHistoryOf(error);
  const cited = history?.operations.flatMap((each) => entryOf(each) ?? []) ?? [];
  const suspect = history?.wrong === undefined ? at?.suspect : entryOf(history.wrong);
  const lines = at === undefined ? [] : historyLines({ ...at, suspect }, cited);
  // A store that was only opened has nothing to show.
  if (lines.every(({ entry, outcome }) => entry.name === "open" && outcome === "resolved"))
    return problem;
  // In a test of the files, a child process makes the calls that matter. These are only set-up.
  if (lines.some(({ entry }) => entry.name === "useInChildProcess")) return problem;
  const calls = excerpt(lines, facts.message, cited);
  const trace = {
    ...facts.trace,
    ...(history && { timeline: drawTimeline(history, lines) }),
    callCount: lines.reduce((sum, { count }) => sum + count, 0),
    calls: calls.map((call) => ({ ...call, text: stores.withoutPaths(call.text) })),
  };
  if (calls.length >= lines.length) return { ...problem, trace };
  const details = [facts.details ?? [], "All calls:", lines.map(({ text }) => text)].flat();
  return { ...problem, trace, details: details.join("\n") };
}
