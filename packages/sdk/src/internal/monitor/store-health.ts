/** Finds out whether a store works. */

import { diagnosticsOfParts, linesOfField } from "../../backend/safe-diagnostics.ts";
import { BackendError, type Diagnostics, type StoreBackend } from "../../contract/index.ts";
import { withThrowPlace } from "../../plugins/thrown-at.ts";

/** A store that takes longer than this to answer counts as unavailable. */
const probeTimeoutMs = 3_000;

/** A store that gives one of these errors has answered. */
const answers = new Set(["corrupt", "invalid_reference", "unsupported"]);

/** The diagnostics of a store and, if it is a mix, of its parts. */
function withParts(diagnostics: Diagnostics): readonly Diagnostics[] {
  return [diagnostics, ...diagnosticsOfParts(diagnostics).flatMap(withParts)];
}

/** A field of a change stream's status. A store without one may use `feed` for anything. */
function feedField(diagnostics: Diagnostics, name: string): unknown {
  try {
    return (diagnostics["feed"] as Readonly<Record<string, unknown>> | undefined)?.[name];
  } catch {
    return undefined;
  }
}

/** Why the store, or a part of a mix, works only after it is opened again. It does no I/O. */
export function failureOf(diagnostics: Diagnostics): string | undefined {
  const failed = withParts(diagnostics).findLast(({ state }) => state === "failed");
  if (failed === undefined) return undefined;
  return failed.lastError ?? `${failed.backend}: the store has failed and must be reopened`;
}

/** Whether a change stream is down, which may be the start of an outage. It does no I/O. */
export function isDisconnected(diagnostics: Diagnostics): boolean {
  return withParts(diagnostics).some((part) => feedField(part, "following") === false);
}

/** What a store that still answers needs its operator to fix, such as a failing clean-up. */
export function problemsOf(diagnostics: Diagnostics): readonly string[] {
  return linesOfField(diagnostics, "problems");
}

/** Describes the last loss of writes in the store, or in each part of a mix. */
export function rollbacksOf(diagnostics: Diagnostics): readonly string[] {
  return withParts(diagnostics).flatMap((part) => {
    const line = feedField(part, "lastRollback");
    return typeof line === "string" ? [`${part.backend}: ${line}`] : [];
  });
}

/** How often the store, or a part of a mix, has lost writes since it was opened. */
export function rollbackCount(diagnostics: Diagnostics): number {
  return withParts(diagnostics).reduce((sum, part) => {
    const count = feedField(part, "rollbacks");
    return typeof count === "number" ? sum + count : sum;
  }, 0);
}

/** Reads from the store. Resolves to the reason if that fails, and never rejects. */
export async function probe(store: StoreBackend): Promise<string | undefined> {
  const options = { signal: AbortSignal.timeout(probeTimeoutMs) };
  try {
    await (store.kinds?.(options) ?? store.list("Namespace", undefined, "native", options));
    return undefined;
  } catch (error) {
    const { code, reason } = BackendError.from(error);
    if (options.signal.aborted) return `${store.name}: no answer within ${probeTimeoutMs} ms`;
    return answers.has(code) ? undefined : withThrowPlace(reason, error);
  }
}
