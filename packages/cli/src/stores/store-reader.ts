/**
 * The part of a store that `snapshot`, `copy`, `diff` and `doctor` read. A served store offers it
 * too.
 */

import {
  BackendError,
  type Diagnostics,
  type LiveState,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import {
  convertDiagnostics,
  linesOfField,
  type SnapshotWithFacts,
  snapshotWithFacts,
} from "@engenho/sdk/internal";

export type Readiness = Pick<LiveState, "ready" | "reason">;

export interface StoreReader
  extends Pick<StoreBackend, "capabilities" | "diagnostics" | "snapshot">, AsyncDisposable {
  live?(ref: ResourceRef): Promise<Readiness>;
  /** For a served store: why the server's `/readyz` fails, or undefined if it succeeds. */
  serverProblem?(): Promise<string | undefined>;
}

/**
 * Returns undefined if the store reports no live state, or the resource was deleted in the
 * meantime.
 */
export async function readinessOf(
  store: StoreReader,
  ref: ResourceRef,
): Promise<Readiness | undefined> {
  return store.live?.(ref).catch((error: unknown) => {
    if (BackendError.is(error, "not_found")) return undefined;
    throw error;
  });
}

/**
 * Reads one of the optional lists of messages or kinds that a backend may add to its diagnostics.
 */
export function diagnosticLines(
  diagnostics: Diagnostics,
  field:
    | "backupProblems"
    | "problems"
    | "routeProblems"
    | "skippedKinds"
    | "unchecked"
    | "unreadable"
    | "warnings",
): readonly string[] {
  const lines = linesOfField(diagnostics, field);
  return field === "warnings" ? [...lines, ...convertDiagnostics(diagnostics).leftOut] : lines;
}

/** Says why a mix has no snapshots, or returns undefined for every other store. */
export function missingSnapshots(store: StoreReader): string | undefined {
  if (store.capabilities.snapshot !== "none" || !("parts" in store.diagnostics())) return undefined;
  return "this mix has no snapshots, because its parts cannot be read at one instant: back up each part at its own address";
}

export async function snapshotOf(store: StoreReader, address: string): Promise<SnapshotWithFacts> {
  const problem = missingSnapshots(store);
  if (problem !== undefined) throw new BackendError("unsupported", `${address}: ${problem}`);
  return snapshotWithFacts(store);
}
