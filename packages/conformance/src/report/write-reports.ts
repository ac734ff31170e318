/** Writes report files to a directory. */

import { rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { makeDirectory } from "../stores/make-directory.ts";
import { type ReportFormat, reportFormats, renderReport } from "./formats.ts";
import type { Report } from "../verdict/report.ts";

/**
 * Writes the report into the directory, creating it if needed. Returns the paths, with the HTML
 * page first. Each file is replaced atomically.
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
  const paths: string[] = [];
  for (const format of reportFormats) {
    if (!formats.includes(format)) continue;
    for (const [name, text] of Object.entries(renderReport(report, format))) {
      const path = join(directory, name);
      await replaceFile(path, text);
      paths.push(path);
    }
  }
  return paths;
}

/** Replaces a file atomically. */
export async function replaceFile(path: string, text: string): Promise<void> {
  const draft = `${path}.${process.pid}.tmp`;
  try {
    await writeFile(draft, text);
    await rename(draft, path);
  } catch (error) {
    await rm(draft, { force: true });
    throw error;
  }
}
