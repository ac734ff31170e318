/** The floor of durable writes: a loop in C, compiled when the suite is loaded. */

import { execFile, execFileSync } from "node:child_process";
import { mkdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { Contestant } from "../../src/bench-case.ts";
import { makeDirectory } from "./directories.ts";

/** Build in node_modules/.cache, because a killed process would leak a temporary directory. */
const built = fileURLToPath(new URL("../../node_modules/.cache/", import.meta.url));

const program = compile();

/** The loop on this many threads, or undefined if it could not be compiled. */
export function writeLoop(threads: number): Contestant | undefined {
  if (program === undefined) return undefined;
  return {
    name: `C: open, write, fsync, rename, fsync of the directory; ${threads} at once`,
    open: (operations) => {
      let directory = "";
      let figure = 0;
      return {
        before: () => {
          directory = makeDirectory();
          mkdirSync(join(directory, "d"));
        },
        run: async () => {
          const args = [directory, String(threads), String(operations)];
          figure = Number((await promisify(execFile)(program, args)).stdout);
        },
        figure: () => figure,
      };
    },
  };
}

function compile(): string | undefined {
  const source = fileURLToPath(new URL("write-loop.c", import.meta.url));
  const target = join(built, "write-loop");
  // Build under another name and rename, because a concurrent run may be executing the program.
  const fresh = `${target}-${process.pid}`;
  try {
    mkdirSync(built, { recursive: true });
    execFileSync("cc", ["-O2", "-pthread", "-o", fresh, source], { stdio: "pipe" });
    renameSync(fresh, target);
    return target;
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    console.error(`fs: durable writes have no floor, because cc could not compile it: ${reason}`);
    return undefined;
  }
}
