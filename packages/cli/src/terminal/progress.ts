/** Shows progress for work that takes longer than a second. */

import type { Terminal } from "../command.ts";
import { visible } from "./visible.ts";

/** Seconds between progress lines in a log, where a line cannot be overwritten. */
const logSeconds = 10;

export async function withProgress<T>(
  { status, log, isQuiet = false }: Terminal,
  activity: string,
  work: (report: (detail: string) => void) => Promise<T>,
): Promise<T> {
  let text = activity;
  let seconds = 0;
  const timer = setInterval(() => {
    const line = visible(`${text} (${++seconds} s)`);
    if (status !== undefined) status(line);
    else if (!isQuiet && seconds % logSeconds === 0) log(line);
  }, 1_000);
  try {
    return await work((detail) => void (text = `${activity}: ${detail}`));
  } finally {
    clearInterval(timer);
    if (seconds > 0) status?.("");
  }
}
