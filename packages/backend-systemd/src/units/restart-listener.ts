/**
 * Starts a socket or an automount whose service or mount is running. systemd refuses to do that by
 * itself.
 */

import { isRunning, type Manager } from "../manager.ts";

/** The running units that stop together with these, including themselves. */
export async function stoppedWith(
  units: readonly string[],
  manager: Manager,
): Promise<readonly string[]> {
  const running: string[] = [];
  const found = new Set(units);
  // The loop also visits what it adds.
  for (const unit of found) {
    const state = await manager.load(unit);
    if (!isRunning(state)) continue;
    running.push(unit);
    for (const other of [...state.RequiredBy, ...state.BoundBy, ...state.ConsistsOf])
      found.add(other);
  }
  return running;
}

/**
 * Stops the listener and the unit that it activates, and starts the listener and then the others.
 *
 * @param others The units to start again.
 * @returns systemd's reason if it refuses to start the listener.
 */
export async function restartListener(
  {
    listener,
    activated,
    others,
  }: { listener: string; activated: string; others: readonly string[] },
  manager: Manager,
  signal: AbortSignal,
): Promise<string | undefined> {
  // The listener stops first, so that no connection starts the service again.
  await manager.stop(listener, signal);
  await manager.stop(activated, signal);
  const refusal = await manager.start(listener, "Start");
  for (const unit of others) await manager.start(unit, "Start");
  return refusal;
}
