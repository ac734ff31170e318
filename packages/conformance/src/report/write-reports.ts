/** Writes report files to a directory. */

import { existsSync } from "node:fs";
import { mkdir, rename, rm, stat, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { type ReportFormat, reportFormats, renderReport } from "./formats.ts";
import type { Report } from "../verdict/report.ts";

/**
 * Creates a directory and its parents. Avoids `mkdir`'s `recursive` option, which loops forever
 * under `/proc`.
 */
export async function makeReportDirectory(directory: string): Promise<void> {
  const parent = dirname(resolve(directory));
  if (!existsSync(parent)) await makeReportDirectory(parent);
  if (!existsSync(directory)) await mkdir(directory).catch(unlessThere);
  if (!(await stat(directory)).isDirectory()) throw new Error(`${directory} is not a directory`);
}

/** Another run may have created it in the meantime. */
function unlessThere(error: NodeJS.ErrnoException): void {
  if (error.code !== "EEXIST") throw error;
}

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
  await makeReportDirectory(directory);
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
