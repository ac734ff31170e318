/** Reads a store as the source of a backup, with its facts. */

import { withoutRecord } from "@engenho/faces/internal";
import { BackendError, decodeSnapshot } from "@engenho/sdk";
import { Findings, type Terminal } from "../command.ts";
import { openReader } from "./open-reader.ts";
import { warnOfDrift } from "./open-store.ts";
import { diagnosticLines, snapshotOf } from "../stores/store-reader.ts";
import { withProgress } from "../terminal/progress.ts";
import { counted } from "../terminal/table-text.ts";
import { visible } from "../terminal/visible.ts";
import { describeScope } from "../restore/describe-scope.ts";
import type { Snapshot } from "../restore/run-restore.ts";

export interface Backup extends Snapshot {
  /** How many warnings say that it lacks a resource, or that its own store would refuse it. */
  readonly problemCount: number;
}

/**
 * Closes the store before returning, so that a store can be copied onto itself.
 *
 * @throws BackendError `not_found` for an empty store. A mistyped etcd prefix looks like one, and a
 *   copy of it would empty the target.
 */
export async function readSource(address: string, terminal: Terminal): Promise<Backup> {
  await using store = await openReader(terminal, address);
  warnOfDrift(terminal, store);
  const { bytes, facts } = await withProgress(terminal, `reading ${address}`, () =>
    snapshotOf(store, address),
  );
  const entries = decodeSnapshot(bytes);
  const diagnostics = store.diagnostics();
  for (const line of diagnosticLines(diagnostics, "warnings"))
    terminal.log(visible(`warning: ${line}`));
  if (withoutRecord(entries).length === 0)
    throw new BackendError("not_found", `${address} has no resources: check the address`);
  if (facts.scope !== undefined && terminal.isQuiet !== true) {
    terminal.log(visible(`${address} covers only ${describeScope(facts.scope)}`));
    const skipped = diagnosticLines(diagnostics, "skippedKinds").join(", ");
    if (skipped !== "")
      terminal.log(visible(`skipped the kinds that the user may not list: ${skipped}`));
  }
  const problemCount = diagnosticLines(diagnostics, "backupProblems").length;
  return { bytes, entries, facts, problemCount };
}

/** Call it when the backup has been written, because a flawed one is better than none. */
export function reportProblems({ problemCount }: Backup): void {
  if (problemCount === 0) return;
  const warnings = counted(problemCount, "warning");
  throw new Findings(
    `the backup is written, but is incomplete or cannot be restored: see ${warnings} above`,
  );
}
