/** Reports a failure to write the report, so that it is not mistaken for a test failure. */

import { CannotRunError } from "../subject/cannot-run-error.ts";
import { errorLine } from "../subject/error-line.ts";

/** Awaits the operation, and turns its error into a CannotRunError about the report. */
export async function withReportErrors<T>(operation: Promise<T>): Promise<T> {
  try {
    return await operation;
  } catch (error) {
    const reason = `the report cannot be written: ${errorLine(error)}`;
    throw new CannotRunError(reason, { cause: error });
  }
}
