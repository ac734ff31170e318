/** Describes how much a run tested. */

import { isQuick, sizeOf } from "../stores/check-settings.ts";
import type { Report, SubjectReport } from "../verdict/report.ts";

/** What to call a run that is smaller than the default. A small time budget makes a quick one. */
export function smallRunName({ settings, selection }: Report): string | undefined {
  if (selection.smoke === true) return "smoke run";
  const size = sizeOf({ lives: { seconds: settings?.scenarioSeconds } });
  return isQuick(size) ? "quick run" : undefined;
}

/** For example `default size`, or `full size (because CI=true)`. */
export function describeSize({ full, settings }: Pick<Report, "full" | "settings">): string {
  const because = settings?.fullBecauseOfCi === true ? " (because CI=true)" : "";
  const size = full ? `full size${because}` : "default size";
  const seconds = settings?.scenarioSeconds;
  if (settings?.scenario !== undefined) return `${size}, one replayed scenario`;
  if (seconds === undefined) return size;
  if (!isQuick(sizeOf({ lives: { seconds } })))
    return `${size}, ${seconds} s of scenarios per stress requirement`;
  return `${full ? `${size}, ` : ""}quick mode (a few small scenarios)`;
}

/** One line for each missing hook and for each remark of a check. */
export function untestedLines(subject: SubjectReport): string[] {
  const { notJudged = [], requirements, address, program } = subject;
  const remarks = requirements.flatMap(({ id, notes = [] }) => notes.map((note) => ({ id, note })));
  const remarkLines = [...Map.groupBy(remarks, ({ note }) => note)].map(
    ([note, same]) => `${same.map(({ id }) => id).join(", ")}: ${note}`,
  );
  // The user wrote no subject, so the names of its hooks need an explanation.
  const hasNoSubjectFile = (address ?? program) !== undefined && notJudged.length > 0;
  const advice = hasNoSubjectFile
    ? [
        "these optional hooks can be supplied by a subject file; see the Subject type in @engenho/conformance",
      ]
    : [];
  return [...notJudged.map((line) => `not tested: ${line}`), ...advice, ...remarkLines];
}
