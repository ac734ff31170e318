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

/** Runs the suite, or only one requirement at the tiny size. */
function command(name: string, args: readonly string[]): Contestant {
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
        run: () => promisify(execFile)(process.execPath, line, { cwd: root }),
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
    rounds: { full: 1, small: 1, tiny: 1 },
    isWarm: true,
    subject: command("conformance command", [inMemory]),
  },
  {
    name: "npm start",
    measures: "seconds",
    operations: { full: 1, small: 1, tiny: 1 },
    rounds: { full: 1, small: 1, tiny: 1 },
    isWarm: true,
    subject: command("one process, without the install", [inMemory, filesystem, "--quick"]),
  },
];
