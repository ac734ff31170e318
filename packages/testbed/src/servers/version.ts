/** Reads and compares the versions of server programs. */

import { runProgram } from "./run-program.ts";
import type { ServerKind } from "./server-kind.ts";

/** The version that the program prints. Undefined if it does not run, or prints none. */
export async function versionOf(kind: ServerKind, path: string): Promise<string | undefined> {
  const { output, complaint } = await runProgram(path, kind.versionArguments);
  return kind.versionPattern.exec(output + complaint)?.[1];
}

/** Compares only the dotted numbers: `3.6.0-rc.1` and Debian's `1:3.6.0-2` count as `3.6.0`. */
export function isOlder(version: string, minimum: string): boolean {
  const actual = numbers(version);
  const required = numbers(minimum);
  for (let index = 0; index < Math.max(actual.length, required.length); index++) {
    const difference = (actual[index] ?? 0) - (required[index] ?? 0);
    if (difference !== 0) return difference < 0;
  }
  return false;
}

function numbers(version: string): readonly number[] {
  return (/\d+(?:\.\d+)*(?!\d*:)/.exec(version)?.[0] ?? "").split(".").map(Number);
}
