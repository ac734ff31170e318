/** Prints what a restore would do, for `--dry-run`. */

import {
  encodeSnapshot,
  formatReference,
  referenceKey,
  type ResourceRef,
  type RestoreOptions,
  type StoreBackend,
} from "@engenho/sdk";
import type { Terminal } from "../command.ts";
import { type Difference, differences, summaryOf } from "../stores/differences.ts";
import { visible } from "../terminal/visible.ts";
import { planRestore, type RestoreSource } from "./plan-restore.ts";
import { warnOfDamagedManifests } from "./read-snapshot-file.ts";
import { runFinishedHint } from "./run-restore.ts";

const actions: Readonly<Record<Difference["type"], string>> = {
  added: "create",
  changed: "change",
  removed: "delete",
};

/** @throws BackendError, after the list, if the store would refuse the restore. */
export async function previewRestore(
  store: StoreBackend,
  source: RestoreSource,
  options: RestoreOptions,
  terminal: Terminal,
): Promise<void> {
  const { current, wanted, kept, carriedOver } = await planRestore(store, source);
  const skipped: ResourceRef[] = [];
  const onSkipped = (ref: ResourceRef): void => void skipped.push(ref);
  const snapshot = encodeSnapshot([...source.entries, ...carriedOver]);
  const [validation] = await Promise.allSettled([
    store.validateRestore?.(snapshot, { ...options, onSkipped }),
  ]);
  const untouched = new Set([...kept.map(({ ref }) => ref), ...skipped].map(referenceKey));
  const stored = { store, entries: current.entries };
  const changes = differences(stored, { entries: wanted }, { exact: current.isExact }).filter(
    ({ ref }) => !untouched.has(referenceKey(ref)),
  );
  for (const change of changes)
    terminal.print(visible(`${actions[change.type]} ${summaryOf(change)}`));
  for (const { ref, reason } of kept)
    terminal.print(visible(`keep   ${formatReference(ref)}: ${reason}`));
  for (const ref of skipped)
    terminal.print(visible(`skip   ${formatReference(ref)}: it has finished`));
  for (const problem of current.unreadable)
    terminal.log(visible(`warning: this list is incomplete: ${problem}`));
  if (validation.status === "rejected") throw validation.reason;
  for (const warning of validation.value ?? []) terminal.log(visible(`warning: ${warning}`));
  warnOfDamagedManifests(source.entries, terminal);
  if (skipped.length > 0) terminal.log(runFinishedHint);
  const count = (type: Difference["type"]): number =>
    changes.filter((change) => change.type === type).length;
  terminal.log(
    `dry run: ${count("added")} to create, ${count("changed")} to change, ${count("removed")} to delete, ${kept.length} to keep`,
  );
}
