/** Tells a failure to copy a store from a failure to open the copy. */

import { sep } from "node:path";
import { causeChain } from "@engenho/sdk/internal";
import { errorLine } from "./error-line.ts";

/** A hook could not copy a store. That says nothing about the backend. */
export class CopyError extends Error {
  constructor(cause: unknown) {
    super(errorLine(cause), { cause });
  }
}

/** Whether a `crash` hook failed in its copy. Opening the copy does not touch the original. */
export function isCopyError(error: unknown, original: string): boolean {
  return causeChain(error).some((each) => {
    const { path } = each as NodeJS.ErrnoException;
    return each instanceof CopyError || `${path}${sep}`.startsWith(original + sep);
  });
}
