/** Makes a backend honour a snapshot's facts, although it was not built by `createBackend`. */

import { Domain } from "../backend/domain.ts";
import {
  envelopesOf,
  factsRecordRef,
  isFactsRecord,
  recordedFacts,
} from "../backend/facts/facts-record.ts";
import {
  recordAfterRestore,
  scopeRefusal,
  unseenAmong,
  unseenReason,
} from "../backend/facts/plan-facts.ts";
import { decodeSnapshot, encodeSnapshot, type SnapshotEntry } from "../codec/index.ts";
import type { SnapshotFacts, StoreBackend } from "../contract/index.ts";
import { honoursFacts, wrapBackend } from "../contract/wrap-backend.ts";

/** Such a backend gets the resources that must stay, and the record, as entries of the snapshot. */
export function withFacts(store: StoreBackend): StoreBackend {
  if (honoursFacts in store) return store;
  return wrapBackend(store, {
    async snapshot(options = {}) {
      let own: SnapshotFacts = {};
      const bytes = await store.snapshot({ ...options, onFacts: (facts) => void (own = facts) });
      const entries = decodeSnapshot(bytes);
      const { resources, facts } = splitRecord(entries);
      options.onFacts?.({ ...own, ...facts });
      return resources.length === entries.length ? bytes : encodeSnapshot(resources);
    },
    async restore(snapshot, options = {}) {
      const { facts = {} } = options;
      if (Object.keys(facts).length === 0) return store.restore(snapshot, options);
      const entries = decodeSnapshot(snapshot);
      const held = facts.scope === undefined ? [] : decodeSnapshot(await store.snapshot());
      const kept = unseenAmong(held, entries, facts);
      const record = store.live === undefined && recordAfterRestore(held, entries, facts);
      const added = record && canHoldRecord(store, facts) ? [record] : [];
      await store.restore(encodeSnapshot([...entries, ...kept, ...added]), options);
      for (const { ref } of kept) options.onKept?.(ref, unseenReason);
    },
  });
}

/** For the snapshot of a backend that takes the record for an ordinary resource. */
export function splitRecord(entries: readonly SnapshotEntry[]): {
  readonly resources: readonly SnapshotEntry[];
  readonly facts: SnapshotFacts;
} {
  const resources = entries.filter(({ ref }) => !isFactsRecord(ref));
  const hasRecord = resources.length < entries.length;
  return { resources, facts: hasRecord ? recordedFacts(envelopesOf(entries)) : {} };
}

/** @throws BackendError `unsupported` instead of returning false, if there is a scope. */
function canHoldRecord({ capabilities }: StoreBackend, { scope }: SnapshotFacts): boolean {
  try {
    const domain = new Domain(capabilities, undefined);
    domain.format("json", domain.reference(factsRecordRef).kind);
    return true;
  } catch (cause) {
    if (scope === undefined) return false;
    throw scopeRefusal(cause);
  }
}
