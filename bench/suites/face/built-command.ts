/**
 * Users run compiled JavaScript. Running the sources would also measure the stripping of their
 * types.
 */

import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";

const root = join(import.meta.dirname, "../../..");

/** The entry point of `engenho`. It exists after {@link buildCommand}. */
export const command = join(root, "packages/cli/dist/bin.js");

let built: Promise<unknown> | undefined;

export function buildCommand(): Promise<unknown> {
  const tsc = join(root, "node_modules/.bin/tsc");
  return (built ??= promisify(execFile)(tsc, ["-b", "packages/cli"], { cwd: root }));
}
