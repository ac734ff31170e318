/** Tells the two kinds of a driver program's address apart. */

import { resolve } from "node:path";

/**
 * `scheme:./data` and `scheme:/data` become absolute paths, as under `conformance --exec`. Returns
 * undefined for other addresses, which only the program understands.
 */
export function directoryIn(address: string, base: string): string | undefined {
  const target = address.slice(address.indexOf(":") + 1);
  const isPath =
    /^(?:\.\.?(?:\/|$)|\/(?!\/))/.test(target) ||
    (process.platform === "win32" && /^(?:\.{0,2}\\|[a-z]:[\\/])/i.test(target));
  return isPath ? resolve(base, target) : undefined;
}
