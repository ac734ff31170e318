/** Creates directories. */

import { existsSync } from "node:fs";
import { mkdir, stat } from "node:fs/promises";
import { dirname, resolve } from "node:path";

/**
 * Creates a directory and its parents. Avoids `mkdir`'s `recursive` option, which loops forever
 * under `/proc`.
 */
export async function makeDirectory(directory: string): Promise<void> {
  const parent = dirname(resolve(directory));
  if (!existsSync(parent)) await makeDirectory(parent);
  if (!existsSync(directory)) await mkdir(directory).catch(unlessThere);
  if (!(await stat(directory)).isDirectory()) throw new Error(`${directory} is not a directory`);
}

/** Another run may have created it in the meantime. */
function unlessThere(error: NodeJS.ErrnoException): void {
  if (error.code !== "EEXIST") throw error;
}
