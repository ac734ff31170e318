/** Replaces the content of a store, and reports the state that it is left in. */

import {
  BackendError,
  encodeSnapshot,
  formatReference,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import { isOnlyExpiring } from "@engenho/sdk/internal";
import type { Terminal } from "../command.ts";
import { withProgress } from "../terminal/progress.ts";
import { diagnosticLines } from "../stores/store-reader.ts";
import { counted } from "../terminal/table-text.ts";
import { visible } from "../terminal/visible.ts";
import { planRestore, type RestoreSource } from "./plan-restore.ts";

export interface Snapshot extends RestoreSource {
  readonly bytes: Uint8Array;
}

const repeatAdvice = "run the command again with --replace";

export async function runRestore(
  store: StoreBackend,
  address: string,
  source: Snapshot,
  terminal: Terminal,
): Promise<void> {
  const { bytes, entries } = source;
  const plan = store.resourceCount() === 0 ? undefined : await planRestore(store, source);
  const carriedOver = plan?.carriedOver ?? [];
  const snapshot = carriedOver.length === 0 ? bytes : encodeSnapshot([...entries, ...carriedOver]);
  const onKept = (ref: ResourceRef, reason: string): void =>
    terminal.log(visible(`kept ${formatReference(ref)}: ${reason}`));
  const onWarning = (warning: string): void => terminal.log(visible(`warning: ${warning}`));

  const activity = `writing ${counted(entries.length, "resource")} to ${address}`;
  await withProgress(terminal, activity, () =>
    finishDespiteSignal(store, address, terminal, () =>
      store.restore(snapshot, { onKept, onWarning }),
    ),
  );
  // The store has reported the resources that it kept by itself.
  const carriedRefs = new Set(carriedOver.map(({ ref }) => ref));
  for (const { ref, reason } of plan?.kept ?? []) if (carriedRefs.has(ref)) onKept(ref, reason);
  for (const line of diagnosticLines(store.diagnostics(), "unreadable"))
    terminal.log(visible(`warning: old resources may remain: ${line}`));
  terminal.log(`${counted(store.resourceCount(), "resource")} in ${address}`);
}

/**
 * A restore that is not atomic would be left half done, so the first Ctrl-C only prints a warning.
 */
async function finishDespiteSignal(
  store: StoreBackend,
  address: string,
  terminal: Terminal,
  restore: () => Promise<void>,
): Promise<void> {
  const isAtomic = store.capabilities.restore === "atomic";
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
