/** Finds the head of a system: a position that includes every acknowledged write. */

import { BackendError } from "../../contract/index.ts";
import type { Driver } from "../driver.ts";
import type { Position } from "../feed-event.ts";
import { checkPosition } from "./event-order.ts";

/** Calls `sync`, or takes the position of a `load` if the driver has no `sync`. */
export async function readHead(driver: Driver, signal: AbortSignal): Promise<Position> {
  if (driver.sync !== undefined) return checkPosition(await driver.sync(signal), "sync");
  const { entries, position } = await driver.load(signal);
  // Iterate to the end so that the driver releases its resources. The entries are not needed.
  for await (const _ of entries);
  return checkPosition(position, "load");
}

/** Whether an error means that the system is unreachable, so that an immediate retry would fail too. */
export function isUnreachable(error: unknown): boolean {
  return BackendError.is(error) && error.retryable;
}
