/** The report formats and their files. */
import type { Report } from "./report.ts";
/**
 * `html`: a standalone page. `markdown`: a summary. `junit`: for CI servers. `json`: all data.
 * `badge`: for a README.
 */
export type ReportFormat = "html" | "markdown" | "junit" | "json" | "badge";
/** All formats. The command points the user to the first one that it wrote. */
export declare const reportFormats: readonly ReportFormat[];
/**
 * Renders one format, as a map from file name to content. Equal reports give equal files.
 *
 * @example
 * const { "conformance.md": summary } = renderReport(report, "markdown");
 */
export declare function renderReport(report: Report, format: ReportFormat): Readonly<Record<string, string>>;
//# sourceMappingURL=formats.d.ts.map