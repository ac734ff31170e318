/** How files differ on Windows. Worker threads import this, so it does not import the SDK. */

import { setTimeout as sleep } from "node:timers/promises";
import { errnoOf } from "./errno.ts";

export const isWindows: boolean = process.platform === "win32";

/**
 * The step of the modification times that the store sets, in microseconds. On Windows, libuv counts
 * 100 ns units since 1601 in a double, which holds only multiples of 16 µs exactly.
 */
export const timeStep: number = isWindows ? 16 : 1;

/** The waits between attempts, two seconds in all. */
const retryMs = [1, 4, 15, 30, 50, 100, 200, 400, 600, 600];

/**
 * Windows refuses to replace or remove a file while another program, such as a virus scanner, has
 * it open. That rarely lasts, so the operation is repeated.
 */
export async function whenNotInUse(operation: () => void | Promise<void>): Promise<void> {
  for (const milliseconds of isWindows ? retryMs : []) {
    try {
      return await operation();
    } catch (error) {
      if (!["EPERM", "EACCES", "EBUSY"].includes(errnoOf(error) ?? "")) throw error;
      await sleep(milliseconds);
    }
  }
  await operation();
}
