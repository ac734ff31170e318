/** The formats that a report is written in, and the files of each. */
import type { Report } from "./report.ts";
/** `html`: one page for people; `markdown`: a summary; `junit`: for CI servers; `json`: everything; `badge`: for a README. */
export type ReportFormat = "html" | "markdown" | "junit" | "json" | "badge";
/** Every format, first what a person would open. */
export declare const reportFormats: readonly ReportFormat[];
/**
 * The files of one format, name and text. Equal reports make equal files.
 *
 * @example
 * const { "conformance.md": summary } = renderReport(report, "markdown");
 */
export declare function renderReport(report: Report, format: ReportFormat): Readonly<Record<string, string>>;
//# sourceMappingURL=formats.d.ts.map