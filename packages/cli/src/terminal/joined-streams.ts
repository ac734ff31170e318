/** Keeps messages out of a result that goes to the same place as standard error. */

import { fstatSync } from "node:fs";
import { Findings, SilentFindings, type Terminal } from "../command.ts";

/** nohup, `2>&1` and systemd's `StandardOutput=` send both streams to one file or pipe. */
export function areStreamsJoined(): boolean {
  const output = fstatSync(1, { bigint: true });
  const messages = fstatSync(2, { bigint: true });
  // /dev/null keeps no result. Some systems give pipes and sockets no inode.
  if (output.isCharacterDevice() || output.ino === 0n) return false;
  return output.ino === messages.ino && output.dev === messages.dev;
}

/**
 * Prints nothing unless the work fails. Every line that the work logs counts as a warning, so that
 * a new warning cannot get lost because its author did not know of this function.
 *
 * @throws SilentFindings after the work has finished, if it had a warning or findings.
 */
export async function withoutMessages(
  terminal: Terminal,
  work: (quiet: Terminal) => Promise<void>,
): Promise<void> {
  const warnings: string[] = [];
  const log = (line: string): void => void warnings.push(line);
  terminal.divertProcessWarnings?.(log);
  try {
    await work({ ...terminal, log, isQuiet: true });
  } catch (error) {
    if (error instanceof Findings) throw new SilentFindings();
    // There is no result left to protect, and a warning may explain the error.
    for (const line of warnings) terminal.log(line);
    throw error;
  }
  if (warnings.length > 0) throw new SilentFindings();
}
