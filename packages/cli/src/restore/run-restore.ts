/** Replaces the content of a store, and reports the state that it is left in. */

import {
  BackendError,
  encodeSnapshot,
  formatReference,
  referenceKey,
  type ResourceRef,
  type RestoreOptions,
  type StoreBackend,
} from "@engenho/sdk";
import { isInScope, isOnlyExpiring, mixRecordKind } from "@engenho/sdk/internal";
import type { Terminal } from "../command.ts";
import { withProgress } from "../terminal/progress.ts";
import { diagnosticLines } from "../stores/store-reader.ts";
import { logScreenful } from "../terminal/screenful.ts";
import { counted } from "../terminal/table-text.ts";
import { visible } from "../terminal/visible.ts";
import { planRestore, type RestoreSource } from "./plan-restore.ts";

export interface Snapshot extends RestoreSource {
  readonly bytes: Uint8Array;
}

const repeatAdvice = "run the command again with --replace";

export const runFinishedHint = "to run finished work again, add --run-finished";

export async function runRestore(
  store: StoreBackend,
  address: string,
  source: Snapshot,
  options: RestoreOptions,
  terminal: Terminal,
): Promise<void> {
  const { bytes, entries, facts } = source;
  const plan = store.resourceCount() === 0 ? undefined : await planRestore(store, source);
  const carriedOver = plan?.carriedOver ?? [];
  const snapshot = carriedOver.length === 0 ? bytes : encodeSnapshot([...entries, ...carriedOver]);
  const keptKeys = new Set<string>();
  const unseen: string[] = [];
  const skipped: string[] = [];
  const onKept = (ref: ResourceRef, reason: string): void => {
    keptKeys.add(referenceKey(ref));
    const line = `${formatReference(ref)}: ${reason}`;
    if (isInScope(facts.scope, ref)) terminal.log(visible(`kept ${line}`));
    else unseen.push(line);
  };
  const onSkipped = (ref: ResourceRef): void =>
    void skipped.push(`${formatReference(ref)}: it has finished`);
  const onWarning = (warning: string): void => terminal.log(visible(`warning: ${warning}`));

  // With a scope, a store may have to write resource by resource.
  const isAtomic = store.capabilities.restore === "atomic" && facts.scope === undefined;
  const activity = `writing ${counted(entries.length, "resource")} to ${address}`;
  await withProgress(terminal, activity, () =>
    finishDespiteSignal(isAtomic, address, terminal, () =>
      store.restore(snapshot, { ...options, onKept, onSkipped, onWarning }),
    ),
  );
  // The store has reported the resources that it kept by itself.
  const carriedRefs = new Set(carriedOver.map(({ ref }) => ref));
  for (const { ref, reason } of plan?.kept ?? []) if (carriedRefs.has(ref)) onKept(ref, reason);
  const deleted = (plan?.missing ?? []).filter(
    (ref) => ref.kind !== mixRecordKind && !keptKeys.has(referenceKey(ref)),
  );
  logScreenful(terminal, "kept", unseen);
  if (unseen.length > 0) terminal.log("if the source is meant to be the whole store, add --whole");
  logScreenful(terminal, "deleted", deleted.map(formatReference));
  logScreenful(terminal, "skipped", skipped);
  if (skipped.length > 0) terminal.log(runFinishedHint);
  for (const line of diagnosticLines(store.diagnostics(), "unreadable"))
    terminal.log(visible(`warning: old resources may remain: ${line}`));
  terminal.log(`${counted(store.resourceCount(), "resource")} in ${address}`);
}

/**
 * A restore that is not atomic would be left half done, so the first Ctrl-C only prints a warning.
 */
async function finishDespiteSignal(
  isAtomic: boolean,
  address: string,
  terminal: Terminal,
  restore: () => Promise<void>,
): Promise<void> {
  let isRunning = true;
  const warn = (): void => {
    if (!isRunning) return;
    terminal.log(
      `finishing the restore. Another Ctrl-C stops it and leaves ${address} partly restored: then ${repeatAdvice}`,
    );
  };
  if (!isAtomic) void terminal.untilInterrupted().then(warn);
  try {
    await restore();
  } catch (cause) {
    if (!BackendError.is(cause) || cause.outcome === "none") throw cause;
    if (isAtomic || isOnlyExpiring(cause)) throw cause;
    const reason = `${cause.reason}; ${address} may be partly restored: fix the cause and ${repeatAdvice}`;
    throw new BackendError(cause.code, reason, { cause });
  } finally {
    isRunning = false;
  }
}
