/** Reads what a store holds before a restore replaces it. */

import { readKind } from "@engenho/faces/internal";
import { BackendError, decodeSnapshot, type SnapshotEntry, type StoreBackend } from "@engenho/sdk";
import { onlyVisible } from "@engenho/sdk/internal";
import { asNative } from "../kinds/envelopes.ts";

export interface TargetContent {
  readonly entries: readonly SnapshotEntry[];
  /** Whether the envelopes are the stored bytes. A list may translate them to another format. */
  readonly isExact: boolean;
  /** One line for each kind or entry that could not be read. */
  readonly unreadable: readonly string[];
}

/**
 * A store with a corrupt entry or an unreadable kind cannot take a snapshot, but it can be
 * restored. It is listed instead.
 *
 * @param fallbackKinds The kinds to list if the store cannot report its own.
 */
export async function readTarget(
  store: StoreBackend,
  fallbackKinds: readonly string[],
): Promise<TargetContent> {
  try {
    return { entries: decodeSnapshot(await store.snapshot()), isExact: true, unreadable: [] };
  } catch (error) {
    if (!BackendError.is(error)) throw error;
    const kinds = await store.kinds?.().catch(() => undefined);
    const content = await listKinds(store, kinds ?? fallbackKinds);
    const isUnexplained = kinds === undefined && content.unreadable.length === 0;
    return isUnexplained ? { ...content, unreadable: [error.reason] } : content;
  }
}

async function listKinds(store: StoreBackend, kinds: readonly string[]): Promise<TargetContent> {
  const entries: SnapshotEntry[] = [];
  const unreadable = store.diagnostics().damaged.map(({ where }) => `${where} is damaged`);
  for (const kind of kinds) {
    try {
      const { items } = await store.list(kind, undefined, "json", onlyVisible({}));
      for (const { ref, body } of items.map(asNative)) entries.push({ ref, envelope: body });
    } catch (error) {
      if (!BackendError.is(error)) throw error;
      unreadable.push(error.reason);
      // The restore also replaces the neighbours of a damaged entry.
      if (error.code === "corrupt")
        for (const entry of await readKind(store, kind).catch(() => [])) entries.push(entry);
    }
  }
  return { entries, isExact: false, unreadable };
}
