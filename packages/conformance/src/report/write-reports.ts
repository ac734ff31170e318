/** Writes report files to a directory. */

import { renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { makeDirectory } from "../stores/make-directory.ts";
import { renderFile } from "./formats.ts";
import { filesOf, type ReportFormat, reportFormats } from "./report-files.ts";
import type { Report } from "../verdict/report.ts";

/**
 * Writes the report into the directory, creating it if needed. Returns the paths, with the HTML
 * page first. Each file is replaced atomically. The verdict is derived again from the results, so
 * you may merge the subjects of several reports first.
 *
 * @example
 * const [page] = await writeReports(await runSuite([subject], requirements), "reports");
 */
export async function writeReports(
  report: Report,
  directory: string,
  formats: readonly ReportFormat[] = reportFormats,
): Promise<readonly string[]> {
  await makeDirectory(directory);
  return writeReportFiles(report, directory, formats);
}

/** Like {@link writeReports}, but synchronous, and for a directory that exists. */
export function writeReportFiles(
  report: Report,
  directory: string,
  formats?: readonly ReportFormat[],
): readonly string[] {
  return filesOf(formats).map((name) => {
    const path = join(directory, name);
    replaceFile(path, renderFile(report, name));
    return path;
  });
}

/** Replaces a file atomically. */
export function replaceFile(path: string, text: string): void {
  const draft = draftOf(path);
  try {
    writeFileSync(draft, text);
    renameSync(draft, path);
  } catch (error) {
    rmSync(draft, { force: true });
    throw error;
  }
}

/** Where a file is written before it gets its name. */
export function draftOf(path: string): string {
  return `${path}.${process.pid}.tmp`;
}
