/** Waits for other programs to close a file, where that matters. */

import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { errnoOf } from "./errno.ts";

/** The waits between attempts, two seconds in all. */
const retryMs = [1, 4, 15, 30, 50, 100, 200, 400, 600, 600];

/**
 * Windows refuses to replace or remove a file while another program, such as a virus scanner, has
 * it open. That rarely lasts, so the operation is repeated.
 */
export async function whenNotInUse(operation: () => Promise<void>): Promise<void> {
  for (const milliseconds of process.platform === "win32" ? retryMs : []) {
    try {
      return await operation();
    } catch (error) {
      if (!["EPERM", "EACCES", "EBUSY"].includes(errnoOf(error) ?? "")) throw error;
      await sleep(milliseconds);
    }
  }
  await operation();
}
