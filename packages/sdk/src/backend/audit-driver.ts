/**
 * A private hook for the conformance suite. Reads come from the cache, so without it the suite
 * could not tell a working driver from one that stores nothing.
 */

import type { ResourceRef, StoreBackend } from "../contract/index.ts";
import { auditDriver } from "../contract/wrap-backend.ts";
import type { EntryFinder } from "./cache/entry-finder.ts";
import type { StoreState } from "./store-state.ts";
import { wrongResult } from "./wrong-result.ts";

/** A resource's envelope in the cache and in the driver. Undefined where it is missing. */
interface AuditedEntry {
  readonly ref: ResourceRef;
  readonly cached: Uint8Array | undefined;
  readonly stored: Uint8Array | undefined;
}

/**
 * Adds the hook, which calls `read` or else `load` and changes nothing. It is only for drivers
 * without `changes`. The others may assume that a second `load` follows a gap, and their cache is
 * filled from the system anyway.
 */
export function addDriverAudit(
  backend: StoreBackend,
  state: StoreState,
  finder: EntryFinder,
): void {
  const auditOne = async (ref: ResourceRef): Promise<AuditedEntry> => {
    const stored = await finder.find(ref);
    const cached = state.cache.get(ref)?.envelope;
    // Elsewhere `read` runs in the background, where no caller would see this error.
    if (cached !== undefined && stored && stored.envelope === undefined)
      throw wrongResult(finder.member, "an entry as { ref, envelope, revision }", stored);
    return { ref, cached, stored: stored?.envelope };
  };
  Object.defineProperty(backend, auditDriver, {
    value: (refs: readonly ResourceRef[]) => Promise.all(refs.map(auditOne)),
    configurable: true,
  });
}

/** Removes the hook from a backend whose cache is its only storage. */
export function removeDriverAudit(backend: StoreBackend): void {
  Reflect.deleteProperty(backend, auditDriver);
}
