/** Picks the lines of a long history that are most likely to explain a failure. */

import type { TracedCall } from "../../verdict/report.ts";
import { mentions } from "../../checks/scenarios/references.ts";
import type { HistoryEntry } from "../../stores/history/history-entry.ts";
import type { HistoryLine } from "./history-lines.ts";

/** A history of up to this many lines is shown whole. */
const shortHistory = 30;

/** Returns the chosen lines and those of `cited`, with a count of the calls in each gap. */
export function excerpt(
  lines: readonly HistoryLine[],
  message: string,
  cited: readonly HistoryEntry[] = [],
): TracedCall[] {
  const chosen = new Set(lines.length <= shortHistory ? lines : choose(lines, message));
  for (const line of lines) if (cited.includes(line.entry)) chosen.add(line);
  const chosenSteps = new Set([...chosen].map(({ entry }) => entry.step));
  const calls: TracedCall[] = [];
  let gap: HistoryLine[] = [];
  const endGap = (): void => {
    const [first] = gap;
    if (first === undefined) return;
    const { step } = first.entry;
    if (gap.length === 1 && chosenSteps.has(step)) calls.push({ step, text: first.text });
    else calls.push({ step, text: describeGap(gap), omitted: true });
    gap = [];
  };
  for (const line of lines) {
    if (chosen.has(line) || line.entry.step !== gap[0]?.entry.step) endGap();
    if (chosen.has(line)) calls.push({ step: line.entry.step, text: line.text });
    else gap.push(line);
  }
  endGap();
  return calls;
}

function choose(all: readonly HistoryLine[], message: string): HistoryLine[] {
  const isNamed = ({ label }: HistoryEntry): boolean =>
    label !== undefined && mentions(message, label);
  const ofWatch = all.filter(({ entry }) => isNamed(entry.target ?? entry) || isNamed(entry));
  // If the message is about one watch, the events of the others only distract.
  const own = new Set(ofWatch);
  const lines = all.filter(
    (line) => own.size === 0 || own.has(line) || line.entry.type !== "event",
  );
  const suspect = lines.findIndex(({ isSuspect }) => isSuspect);
  const upToFailure = suspect < 0 ? lines : lines.slice(0, suspect + 4);
  // An earlier call of any sort may be the cause: a list that filled a cache, a rejection that kept
  // a lock.
  const sorts = Map.groupBy(upToFailure, ({ entry, outcome }) => `${entry.name} ${outcome}`);
  return [
    ...upToFailure.slice(-8),
    ...writesDuring(lines[suspect], lines).slice(0, 12),
    ...upToFailure.filter(isLifecycle).slice(-10),
    ...ofWatch.slice(0, 3),
    ...upToFailure.filter((line) => own.has(line)).slice(-10),
    ...resourcesInQuestion(upToFailure, message).flatMap((resource) => {
      const related = upToFailure.filter((line) => line.resource === resource);
      return [...related.slice(-6), ...related.filter(isWrite).slice(-4)];
    }),
    ...[...sorts.values()].flatMap((sort) => [...sort.slice(0, 1), ...sort.slice(-1)]),
  ];
}

/** The writes that began while this call was in flight. */
function writesDuring(call: HistoryLine | undefined, lines: readonly HistoryLine[]): HistoryLine[] {
  if (call === undefined) return [];
  const { startedAt, settledAt = Infinity } = call.entry;
  return lines
    .filter(isWrite)
    .filter(({ entry }) => entry.startedAt > startedAt && entry.startedAt < settledAt);
}

function isLifecycle({ entry: { type, name } }: HistoryLine): boolean {
  if (type === "hook") return !name.startsWith("outside.");
  return type === "open" || name === "close" || name === "restore";
}

function isWrite({ entry: { name } }: HistoryLine): boolean {
  return name === "apply" || name === "delete" || name.startsWith("outside.");
}

/** The resources that the message names, or else that of the latest call. */
function resourcesInQuestion(lines: readonly HistoryLine[], message: string): string[] {
  const resources = lines.flatMap(({ resource }) => resource ?? []);
  const named = [...new Set(resources)].filter((resource) => mentions(message, resource));
  return named.length > 0 ? named.slice(0, 3) : resources.slice(-1);
}

function describeGap(gap: readonly HistoryLine[]): string {
  const groups = Map.groupBy(gap, ({ entry, outcome }) => {
    const name = entry.type === "event" ? "watch event" : entry.name;
    return outcome === "resolved" ? name : `${name} (${outcome})`;
  });
  const counts = [...groups].map(
    ([name, group]) => `${group.reduce((sum, { count }) => sum + count, 0)} × ${name}`,
  );
  return `… ${counts.join(", ")}`;
}
