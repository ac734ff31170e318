/** Writes a report into a directory, in every format that is wanted. */
import { type ReportFormat } from "./formats.ts";
import type { Report } from "./report.ts";
/**
 * Makes a directory with what it lies in. Not by `mkdir`'s own recursion, which never ends where a
 * file system says that a parent is missing and that it is there (`/proc`).
 */
export declare function makeReportDirectory(directory: string): Promise<void>;
/**
 * Writes the report's files into the directory, which is made if need be, and resolves to their paths, what a
 * person would open first: the page, if it is among them. A reader finds an old file or a new one, never a part.
 *
 * @example
 * const [page] = await writeReports(await runSuite([subject], requirements), "reports");
 */
export declare function writeReports(report: Report, directory: string, formats?: readonly ReportFormat[]): Promise<readonly string[]>;
/** Writes a text in a file's place: a reader finds the old one or the new one. */
export declare function replaceFile(path: string, text: string): Promise<void>;
//# sourceMappingURL=write-reports.d.ts.map