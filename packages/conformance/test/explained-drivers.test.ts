/** Explanations for whole drivers, one of them in Python. The planted bugs are model-written. */

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { decodeEnvelope, encodeEnvelope } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { requirements } from "../src/index.ts";
import { explanationLines } from "../src/report/trace-lines.ts";
import { runAll } from "./support/fake-backend.ts";
import { plant, type Source } from "./support/planted-bugs.ts";

function scratch(): string {
  const directory = mkdtempSync(join(tmpdir(), "engenho-explained-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

test.for<[Source, string, string, string, RegExp]>([
  [
    "driver",
    "INSERT OR REPLACE",
    "INSERT",
    "CORE-044",
    /^`put` of .* threw UNIQUE .*sqlite-backend\.ts:\d+/,
  ],
  [
    "driver",
    'namespace === "" ?',
    "namespace === null ?",
    "CORE-102",
    /^`load` returned the envelope of .* namespace: '' }/,
  ],
  [
    "driver",
    "keyOf(ref), envelope,",
    "keyOf(ref), envelope.subarray(0, 50),",
    "CORE-100",
    /^`load` .* only the first 50 of/,
  ],
  [
    "driver",
    "envelope, revision FROM",
    "envelope, name AS revision FROM",
    "CORE-104",
    /^`load` .* the revision of an earlier one/,
  ],
  [
    "log",
    "ORDER BY position",
    "ORDER BY position DESC",
    "EXT-001",
    /^`readAfter` returned position \d+ after/,
  ],
  [
    "log",
    "position > ? ORDER",
    "position > ? + 1 ORDER",
    "WATCH-029",
    /^`readAfter` left out the record/,
  ],
  [
    "log",
    '(found ?? "absent")',
    "found",
    "CORE-044",
    /^`writeMany` reported a conflict .* it did not exist/,
  ],
  [
    "log",
    "write.expected !== undefined &&",
    "false &&",
    "CONC-013",
    /^`writeMany` (stored|removed) .*expected/,
  ],
  [
    "log",
    "found !== undefined;",
    "found === undefined;",
    "CORE-044",
    /returned replaced: true, although it did not/,
  ],
  [
    "log",
    "Id: row.previousCommitId",
    "Id: row.commitId",
    "WATCH-029",
    /^`readAfter` returned previousCommitId/,
  ],
  [
    "log",
    ".run(position, commitId);",
    ".run(previous, commitId);",
    "CORE-044",
    /^`latest` returned position 1, although/,
  ],
  [
    "objects",
    "of keys)",
    "of keys.slice(1))",
    "CORE-123",
    /although (it existed|`remove` should have)/,
  ],
  [
    "objects",
    'startsWith("."))',
    'startsWith(".")).slice(0, 20)',
    "CORE-123",
    /^`list` did not return/,
  ],
  [
    "program",
    "json.dumps(changes)]",
    'json.dumps([c for c in changes if "envelope" in c])]',
    "EXT-001",
    /^`changes` did not report the removal/,
  ],
  [
    "program",
    "if is_full else None",
    "if False else None",
    "CORE-100",
    /^`load` did not return .*page 1: .*next: null/s,
  ],
  [
    "program",
    "self.staged += entries",
    "self.staged = entries",
    "SNAP-014",
    /which `replaceAll` had stored.*page 2: .*first: false/s,
  ],
])("in the %s, %s becomes %s", async ([source, right, wrong, id, expected]) => {
  const subject = await plant(scratch(), source, right, wrong);
  const report = await runAll(requirements, subject, { ids: [id], thoroughSeconds: 1 });
  expect(report.requirements.flatMap(explanationLines).join("\n")).toMatch(expected);
});

test("a first open that fails names the method, the key and the rule", async () => {
  const subject = await plant(scratch(), "objects", '"ENOENT", readFile', '"EIO", readFile');
  await expect(runAll(requirements, subject)).rejects.toThrow(
    /`get` of "engenho-format" threw ENOENT.*if that error means a missing key, return undefined instead$/,
  );
});

test.for(["log", "objects", "server"] as const)(
  "a correct %s has no disagreement",
  async (source) => {
    const log = join(scratch(), "comparisons");
    vi.stubEnv("ENGENHO_COMPARISON_LOG", log);
    onTestFinished(() => void vi.unstubAllEnvs());
    const subject =
      source === "server" ? remoteSubject({ hasEndpoint: true }) : await plant(scratch(), source);
    const ids = [
      "CORE-102",
      "CORE-103",
      "CORE-123",
      "CONC-013",
      "CONC-014",
      "EXT-001",
      "EXT-017",
      "SNAP-014",
    ];
    await runAll(requirements, subject, { ids, thoroughSeconds: 1 });
    const checks = readFileSync(log, "utf8")
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line));
    expect(checks.flatMap(({ disagreements }) => disagreements)).toEqual([]);
    expect(checks.reduce((sum, { calls }) => sum + calls, 0)).toBeGreaterThan(200);
  },
);

test("a driver that encodes envelopes again is pointed to the recipe", async () => {
  const subject = remoteSubject({ isExclusive: true }, (inner) => ({
    async readRows() {
      const rows = await inner.readRows();
      return rows.map((row) => ({
        ...row,
        envelope: encodeEnvelope(decodeEnvelope(row.envelope)),
      }));
    },
  }));
  const report = await runAll(requirements, subject, { ids: ["CORE-100"], quick: true });
  expect(report.requirements[0]?.explanation?.summary).toContain('"Readable manifests"');
});
