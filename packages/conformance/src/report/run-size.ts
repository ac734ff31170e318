/** Describes how much a run tested. */

import { isQuickLook } from "../runner/check-settings.ts";
import type { Report, SubjectReport } from "./report.ts";

/** For example `default size`, or `full size (because CI=true)`. */
export function describeSize({ full, settings }: Pick<Report, "full" | "settings">): string {
  const because = settings?.fullBecauseOfCi === true ? " (because CI=true)" : "";
  const size = full ? `full size${because}` : "default size";
  const seconds = settings?.scenarioSeconds;
  if (settings?.scenario !== undefined) return `${size}, one replayed scenario`;
  if (seconds === undefined) return size;
  if (!isQuickLook({ seconds })) return `${size}, ${seconds} s of scenarios per stress requirement`;
  return `${full ? `${size}, ` : ""}quick mode (a few small scenarios)`;
}

/** One line for each missing hook and for each remark of a check. */
export function untestedLines({ notJudged = [], requirements }: SubjectReport): string[] {
  const remarks = requirements.flatMap(({ id, notes = [] }) => notes.map((note) => ({ id, note })));
  const remarkLines = [...Map.groupBy(remarks, ({ note }) => note)].map(
    ([note, same]) => `${same.map(({ id }) => id).join(", ")}: ${note}`,
  );
  return [...notJudged.map((line) => `not tested: ${line}`), ...remarkLines];
}
