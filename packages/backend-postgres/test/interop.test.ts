/** Snapshots move between PostgreSQL, a directory and memory without a byte changing. */

import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { server } from "./support.ts";

test.skipIf(server === undefined)("snapshots are identical in both directions", async () => {
  const reports = await mkdtemp(join(tmpdir(), "engenho-postgres-"));
  onTestFinished(() => rm(reports, { recursive: true }));
  const subjects = [
    "backend-postgres/conformance.ts",
    "backend-fs/conformance.ts",
    "conformance/subjects/in-memory.ts",
  ];
  await promisify(execFile)(
    process.execPath,
    ["conformance/src/cli/bin.ts", "interop", ...subjects, "--report", reports],
    { cwd: join(import.meta.dirname, "../..") },
  ).catch(({ stdout, stderr }: Record<string, string>) => {
    throw new Error(`${stdout}${stderr}`);
  });
  const { cells } = JSON.parse(await readFile(join(reports, "interop.json"), "utf8")) as {
    readonly cells: readonly Record<"from" | "to" | "result", string>[];
  };
  const ours = cells.filter(({ from, to }) => from !== "rust" && [from, to].includes("postgres"));
  expect(ours.map(({ result }) => result)).toEqual(Array(5).fill("identical"));
});
