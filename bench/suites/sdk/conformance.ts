/** How long the conformance command takes, including the start of its processes. */

import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { BenchCase, Contestant } from "../../src/bench-case.ts";

const root = fileURLToPath(new URL("../../../", import.meta.url));

const inMemory = "packages/conformance/subjects/in-memory.ts";
const filesystem = "packages/backend-fs/conformance.ts";

/** An installed checkout of an earlier version, to compare `npm start` with. */
const baseline = process.env["ENGENHO_BENCH_BASELINE"];

/** Runs the whole suite in a checkout, or one requirement at the tiny size. */
function command(name: string, args: readonly string[], checkout: string = root): Contestant {
  return {
    name,
    open: (_, size) => {
      const reports = mkdtempSync(join(tmpdir(), "bench-conformance-"));
      const line = [
        "--conditions=@engenho/source",
        "packages/conformance/src/cli/bin.ts",
        ...args,
        "--report",
        reports,
        ...(size === "tiny" ? ["--filter", "CORE-001"] : []),
      ];
      return {
        run: () => promisify(execFile)(process.execPath, line, { cwd: checkout }),
        close: () => rmSync(reports, { recursive: true }),
      };
    },
  };
}

export const conformanceCases: readonly BenchCase[] = [
  {
    name: "suite on in-memory",
    measures: "seconds",
    operations: { full: 1, small: 1, tiny: 1 },
    rounds: { full: 3, small: 1, tiny: 1 },
    isWarm: true,
    subject: command("conformance command", [inMemory]),
    bar: { atMost: 12 },
  },
  {
    name: "npm start",
    measures: "seconds",
    operations: { full: 1, small: 1, tiny: 1 },
    rounds: { full: 1, small: 1, tiny: 1 },
    isWarm: true,
    subject: command("quick, one worker per core", [
      inMemory,
      filesystem,
      "--quick",
      "--workers",
      "auto",
    ]),
    floor:
      baseline === undefined
        ? command("one process", [inMemory, filesystem])
        : command("baseline checkout", [inMemory, filesystem], baseline),
    bar: { atMost: 0.35 },
  },
];
