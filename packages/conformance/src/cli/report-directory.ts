/** Finds out before a run whether its report can be written. */

import { rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { draftOf } from "../report/write-reports.ts";
import { makeDirectory } from "../stores/make-directory.ts";
import { CannotRunError } from "../subject/cannot-run-error.ts";
import { errorLine } from "../subject/error-line.ts";

/**
 * Creates the directory, and makes sure that these files are absent and can be created. Returns its
 * absolute path, because a subject may change the working directory.
 */
export async function prepareReportDirectory(
  directory: string,
  names: readonly string[],
): Promise<string> {
  // All of them first, so that no earlier badge outlasts a file that cannot be replaced.
  removeReports(directory, names);
  try {
    await makeDirectory(directory);
    for (const path of names.map((name) => join(directory, name))) {
      rmSync(path, { force: true });
      writeFileSync(draftOf(path), "");
      rmSync(draftOf(path));
    }
    return resolve(directory);
  } catch (error) {
    throw reportError(error);
  }
}

/** Describes a failure to write the report, so that it is not mistaken for a test failure. */
export function reportError(cause: unknown): CannotRunError {
  const reason = `the report cannot be written: ${errorLine(cause)}`;
  return new CannotRunError(`${reason}; give --report a writable directory with free space`, {
    cause,
  });
}

/** Removes as many of these files as it can. */
export function removeReports(directory: string, names: readonly string[]): void {
  for (const name of names) {
    try {
      rmSync(join(directory, name), { force: true });
    } catch {
      // The caller reports why the directory cannot be written.
    }
  }
}
