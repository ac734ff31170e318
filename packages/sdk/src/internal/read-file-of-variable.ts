/** Reads the certificate or key that an environment variable points to. */

import { readFileSync } from "node:fs";
import { invalidAddress } from "../plugin/index.ts";

/**
 * Returns the text of the file that a variable names, or undefined if the variable is not set.
 *
 * @throws BackendError `invalid_reference`. It does not show the value, because users sometimes put
 *   the key itself there.
 */
export function readFileOfVariable(
  environment: Readonly<Record<string, string | undefined>>,
  variable: string,
): string | undefined {
  const path = environment[variable];
  if (path === undefined || path === "") return undefined;
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw invalidAddress(
      `cannot read the file in ${variable} (${code}): set it to a readable PEM file`,
    );
  }
}
