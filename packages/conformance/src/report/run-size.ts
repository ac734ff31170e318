/** Describes how much a run tested. */

import { sizeOptions } from "../run/recorded-size.ts";
import { isQuick, resolveSettings, type RunSize } from "../stores/check-settings.ts";
import type { Report, SubjectReport } from "../verdict/report.ts";

/** What to call a run that is smaller than the default. */
export function smallRunName({ settings, selection }: Report): string | undefined {
  if (selection.smoke === true) return "smoke run";
  const size = sizeIn(settings);
  return isQuick(size) ? `${size} run` : undefined;
}

/** For example `default size`, or `full size (because CI=true)`. */
export function describeSize({ full, settings }: Pick<Report, "full" | "settings">): string {
  const because = settings?.fullBecauseOfCi === true ? " (because CI=true)" : "";
  const size = full ? `full size${because}` : "default size";
  const seconds = settings?.scenarioSeconds;
  if (settings?.scenario !== undefined) return `${size}, one replayed scenario`;
  if (seconds === undefined) return size;
  if (!isQuick(sizeIn(settings)))
    return `${size}, ${seconds} s of scenarios per stress requirement`;
  const mode =
    sizeIn(settings) === "quick"
      ? "quick mode (a few small scenarios)"
      : "minimal mode (a few small scenarios, and smaller checks of limits than --quick)";
  return full ? `${size}, ${mode}` : mode;
}

/** The size apart from `full`, which a report names separately. */
function sizeIn(settings: Report["settings"]): RunSize {
  return resolveSettings({ ...sizeOptions(settings), full: false }).size;
}

/** Whether it is an address of one of this project's backends, to which a user can add nothing. */
export function isShipped({
  address,
  package: tested,
}: Pick<SubjectReport, "address" | "package">): boolean {
  return address !== undefined && /^@engenho\/(?:backend-.*|sdk|cli)$/.test(tested?.name ?? "");
}

/** `assuredBodyBytes` weakens a MUST, so every output shows it. */
export function weakenedLines({ capabilities }: Pick<SubjectReport, "capabilities">): string[] {
  const { assuredBodyBytes: bytes } = capabilities;
  if (bytes === undefined) return [];
  return [`may refuse a manifest of more than ${bytes} bytes as too large (assuredBodyBytes)`];
}

/** One line for each missing hook and for each remark of a check. */
export function untestedLines(subject: SubjectReport): string[] {
  const { notJudged = [], missingHooks = [], address, program } = subject;
  // The user wrote no subject, so the names of its hooks need an explanation.
  const hasNoSubjectFile = (address ?? program) !== undefined && missingHooks.length > 0;
  const advice =
    hasNoSubjectFile && !isShipped(subject)
      ? [
          "these optional hooks can be supplied by a subject file; see the Subject type in @engenho/conformance",
        ]
      : [];
  return [
    ...notJudged.map((line) => `not tested: ${line}`),
    ...advice,
    ...remarkLines(subject, "notes"),
  ];
}

/** One line for each remark, with the requirements that made it. */
export function remarkLines(
  { requirements }: SubjectReport,
  field: "notes" | "sizeNotes",
): string[] {
  const remarks = requirements.flatMap(({ id, [field]: notes = [] }) =>
    notes.map((note) => ({ id, note })),
  );
  return [...Map.groupBy(remarks, ({ note }) => note)].map(
    ([note, same]) => `${same.map(({ id }) => id).join(", ")}: ${note}`,
  );
}
