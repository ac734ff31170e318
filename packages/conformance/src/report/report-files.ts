/** The report formats and their file names. The command loads this before anything else. */

/**
 * `html`: a standalone page. `markdown`: a summary. `junit`: for CI servers. `json`: all data.
 * `badge`: for a README.
 */
export type ReportFormat = "html" | "markdown" | "junit" | "json" | "badge";

const files = {
  html: ["conformance.html"],
  markdown: ["conformance.md"],
  junit: ["conformance.xml"],
  json: ["conformance.json"],
  badge: ["badge.svg", "badge.json"],
} as const;

export type ReportFile = (typeof files)[ReportFormat][number];

/** What `conformance interop` writes. */
export const interopFile = "interop.json";

/** What `conformance bench` writes. */
export const benchFile = "bench.json";

/** All formats. The command points the user to the first one that it wrote. */
export const reportFormats: readonly ReportFormat[] = Object.keys(files) as ReportFormat[];

/** The files of these formats, in the order of {@link reportFormats}. */
export function filesOf(formats: readonly unknown[] = reportFormats): ReportFile[] {
  return reportFormats.filter((each) => formats.includes(each)).flatMap((each) => files[each]);
}
