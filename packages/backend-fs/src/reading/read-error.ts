/** Converts a read problem from a worker thread back to an error. */

import { BackendError } from "@engenho/sdk";
import type { ReadProblem } from "./file-pack.ts";

/** Returns a `BackendError`, or a system error with its errno code. */
export function readError({ errno, code, message }: ReadProblem): Error {
  if (code !== undefined) return new BackendError(code, message);
  return Object.assign(new Error(message), errno === undefined ? {} : { code: errno });
}
