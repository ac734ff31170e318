/** Quotes text as one word of a command that the user may paste. */

import process from "node:process";

/** Adds quotes only if they are needed. */
export function shellQuote(text: string): string {
  return process.platform === "win32" ? quoteForWindows(text) : quoteForPosix(text);
}

export function quoteForPosix(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}

/** Double quotes are the only kind that cmd.exe, PowerShell and Git Bash all understand. */
export function quoteForWindows(text: string): string {
  if (/^[\w+=:./-]+$/.test(text)) return text;
  // A program's argument parser treats backslashes as escapes only before a quote.
  const escaped = text.replaceAll(/\\+"?|"/g, (run, at: number) => {
    if (run.endsWith('"')) return `${run.slice(0, -1).repeat(2)}\\"`;
    return at + run.length === text.length ? run.repeat(2) : run;
  });
  return `"${escaped}"`;
}
