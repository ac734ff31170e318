/** The conformance suite, which users install only when they write a backend. */

import { createRequire } from "node:module";

export const suitePackage = "@engenho/conformance";

export function isSuiteInstalled(): boolean {
  try {
    createRequire(import.meta.url).resolve(`${suitePackage}/package.json`);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "MODULE_NOT_FOUND") return false;
    throw error;
  }
}
