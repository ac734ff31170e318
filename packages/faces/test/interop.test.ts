/** Exchanges snapshots between a mix and the individual backends. */

import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { conformanceBin, etcd, serverForTests } from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";

const server = await serverForTests(etcd);
const subjects = [
  "faces/conformance.ts",
  "conformance/subjects/in-memory.ts",
  // The number of pairs grows with the square of the number of subjects.
  ...(process.env["SOAK"] === "true"
    ? ["backend-fs/conformance.ts", "backend-raft/conformance.ts"]
    : []),
];

test.skipIf(server === undefined)(
  "a snapshot is identical after a restore into any other subject",
  { timeout: 600_000 },
  async () => {
    const report = await mkdtemp(join(tmpdir(), "engenho-interop-"));
    onTestFinished(() => rm(report, { recursive: true }));
    const args = [conformanceBin, "interop", ...subjects, "--report", report];
    await promisify(execFile)(process.execPath, args, { cwd: join(import.meta.dirname, "../..") });
    const { cells } = JSON.parse(await readFile(join(report, "interop.json"), "utf8"));
    // The extra row is the Rust implementation's snapshot.
    const length = (subjects.length + 1) * subjects.length;
    expect(cells).toMatchObject(Array.from({ length }, () => ({ result: "identical" })));
  },
);
