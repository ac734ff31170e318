/**
 * Tests the comparison itself. If `ENGENHO_COMPARISON_LOG` names a file, every store of every check
 * is compared, and one JSON line for each check is appended. A correct backend has no disagreement.
 */

import { appendFileSync } from "node:fs";
import type { CallRecord } from "../../stores/driver-calls/call-record.ts";
import type { PreparedSubject } from "../prepare/prepare-subject.ts";
import { callLines } from "./call-lines.ts";
import { ownDisagreement } from "./compare.ts";
import { Model } from "./model.ts";

export function comparisonLog(): string | undefined {
  return process.env["ENGENHO_COMPARISON_LOG"] || undefined;
}

export function logComparison(
  path: string,
  { subject, capabilities }: PreparedSubject,
  id: string,
  records: readonly CallRecord[],
): void {
  let calls = 0;
  const disagreements = records.flatMap((record) => {
    const model = new Model(record, capabilities);
    calls += model.calls.filter(({ handle, end }) => handle && end < model.endsAt).length;
    const found = ownDisagreement(model);
    return found === undefined ? [] : [[found.summary, ...callLines(model.history, found, false)]];
  });
  appendFileSync(path, `${JSON.stringify({ subject: subject.name, id, calls, disagreements })}\n`);
}
