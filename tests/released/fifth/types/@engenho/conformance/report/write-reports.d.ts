/** Writes report files to a directory. */
import { type ReportFormat } from "./formats.ts";
import type { Report } from "./report.ts";
/**
 * Creates a directory and its parents. Avoids `mkdir`'s `recursive` option, which loops forever
 * under `/proc`.
 */
export declare function makeReportDirectory(directory: string): Promise<void>;
/**
 * Writes the report into the directory, creating it if needed. Returns the paths, with the HTML
 * page first. Each file is replaced atomically.
 *
 * @example
 * const [page] = await writeReports(await runSuite([subject], requirements), "reports");
 */
export declare function writeReports(report: Report, directory: string, formats?: readonly ReportFormat[]): Promise<readonly string[]>;
/** Replaces a file atomically. */
export declare function replaceFile(path: string, text: string): Promise<void>;
//# sourceMappingURL=write-reports.d.ts.map