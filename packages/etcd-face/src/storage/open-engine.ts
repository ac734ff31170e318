/** Loads a store that this face has taken over. */

import { BackendError, formatReference, type StoreBackend } from "@engenho/sdk";
import { etcdRecordKinds, rollbackCount } from "@engenho/sdk/internal";
import { Engine, type Loaded } from "./engine.ts";
import type { EngineOptions } from "./engine-options.ts";
import { type Home, Homes } from "./homes.ts";
import { Layout } from "./layout.ts";
import { loadKeys, warnOfMissingNamespaces } from "./load-keys.ts";
import { Sender } from "./send-write.ts";
import type { StateRecord } from "./state-record.ts";
import { encodeKey } from "./stored-key.ts";

/**
 * The takeover comes first, so that the load has all that an earlier face acknowledged.
 *
 * @param start The revision that the takeover returned.
 */
export async function openEngine(
  store: StoreBackend,
  state: StateRecord,
  start: number,
  options: EngineOptions,
): Promise<Engine> {
  const layout = new Layout(options.prefix);
  const homes = new Homes();
  const rollbacks = rollbackCount(store.diagnostics());
  const { found, leftovers, cursors } = await loadKeys(store, layout, homes, options.warn);
  let revision = start;
  for (const { modRevision } of found) revision = Math.max(revision, modRevision + 2);
  if (revision >= state.ceiling) await state.raise(revision);
  const adoptedAt = { createRevision: revision - 1, modRevision: revision - 1 };
  const keys = found.map((key) => (key.isAdopted ? { ...key, ...adoptedAt } : key));
  const loaded = { state, layout, homes, keys, revision, cursors, rollbacks };
  await moveKeysToKinds(new Sender(store), loaded, leftovers, options.warn);
  warnOfMissingNamespaces(homes, options.warn);
  return new Engine(store, options, loaded);
}

/**
 * A key has no kind if it was written under another prefix, before its definition, or by a release
 * that did not know the kind. Once it has one, it moves to where routes and commands find it. The
 * write comes before the delete, so a crash loses nothing.
 *
 * @param leftovers The old copies that such a crash has left.
 */
async function moveKeysToKinds(
  sender: Sender,
  { state, layout, homes, keys }: Loaded,
  leftovers: readonly Home[],
  warn: (line: string) => void,
): Promise<void> {
  for (const leftover of leftovers) {
    await state.refresh();
    await sender.delete(leftover);
  }
  for (const stored of keys) {
    const old = homes.of(stored.key);
    if (old?.ref.kind !== etcdRecordKinds.key) continue;
    const ref = layout.objectRef(stored.key);
    if (ref === undefined || !homes.isFree(ref)) continue;
    const moved: Home = { key: stored.key, ref, revision: undefined, format: undefined };
    await state.refresh();
    try {
      await sender.put(moved, encodeKey(ref, stored, undefined).envelope);
    } catch (error) {
      if (!BackendError.is(error) || error.outcome !== "none") throw error;
      warn(
        `routes and engenho get miss ${formatReference(ref)} until a restart can move it to its kind: ${error.reason}`,
      );
      continue;
    }
    await sender.delete(old);
    homes.remove(old);
    homes.set(moved);
  }
}
