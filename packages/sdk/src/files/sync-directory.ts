/** Makes the names in a directory durable. */

import { open } from "node:fs/promises";
import { errnoOf } from "./errno.ts";

/**
 * @param tolerated The errno names to ignore.
 * @throws The system's own error.
 */
export async function syncDirectory(
  path: string,
  tolerated: readonly string[] = [],
): Promise<void> {
  try {
    const directory = await open(path);
    try {
      await directory.sync();
    } finally {
      await directory.close();
    }
  } catch (error) {
    if (!tolerated.includes(errnoOf(error) ?? "")) throw error;
  }
}
