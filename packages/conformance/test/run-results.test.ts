/** The result and the exit status of a run, as a table that needs no process. */

import { expect, test } from "vitest";
import type { Report, RequirementReport, SubjectReport } from "../src/verdict/report.ts";
import { judgeRun, type RunResult } from "../src/verdict/verdict.ts";
import { requirement, runAll } from "./support/fake-backend.ts";

/** How a run differs from one in which two MUSTs pass. */
interface Difference {
  readonly second?: Partial<RequirementReport>;
  readonly subject?: Partial<SubjectReport>;
  readonly run?: Partial<Report>;
}

const address = "mine://host";

const table: Record<RunResult, readonly (readonly [exitStatus: number, Difference])[]> = {
  conformant: [
    [0, {}],
    [0, { second: { status: "failed", level: "SHOULD" } }],
    [0, { second: { status: "failed", provisional: true } }],
    [0, { second: { status: "skipped", notApplicable: true } }],
  ],
  "needs-subject-file": [[0, { second: { status: "skipped" }, subject: { address } }]],
  inconclusive: [[2, { second: { status: "skipped", notJudged: true } }]],
  "known-failures": [
    [1, { second: { status: "known-failure" } }],
    [0, { second: { status: "known-failure" }, run: { acceptsKnownFailures: true } }],
  ],
  incomplete: [
    [1, { second: { status: "skipped" } }],
    [1, { second: { status: "skipped", notRun: true }, subject: { address } }],
  ],
  "nothing-applies": [[2, { subject: { requirements: [] } }]],
  interrupted: [[143, { run: { signal: "SIGTERM" } }]],
  failed: [
    [1, { second: { status: "failed" } }],
    [1, { second: { status: "failed" }, run: { acceptsKnownFailures: true } }],
    [1, { second: { status: "failed", level: "SHOULD", unexpectedPass: true } }],
  ],
  error: [[2, { second: { status: "failed" }, run: { error: "the server is down" } }]],
};

test.for(Object.entries(table))("the result %s", async ([result, rows]) => {
  const passing = await runAll(["T-1", "T-2"].map((id) => requirement(id, () => {})));
  for (const [exitStatus, difference] of rows) {
    const { second, subject, run } = difference;
    const requirements = passing.requirements.map((each) =>
      each.id === "T-2" ? { ...each, ...second } : each,
    );
    const verdict = judgeRun({ subjects: [{ ...passing, requirements, ...subject }], ...run });
    expect(verdict, JSON.stringify(difference)).toEqual({ result, exitStatus });
  }
});
