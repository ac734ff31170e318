/** Reads what a store on systemd reports about its units, also if the store is part of a mix. */

import type { Diagnostics } from "@engenho/sdk";
import { convertDiagnostics, diagnosticsOfParts } from "@engenho/sdk/internal";

/**
 * Returns a line such as `web.service: it is disabled` for each unit in a report.
 *
 * @param field `drift` has the units that were changed outside the store, and `notRun` those that
 *   cannot be started.
 */
export function unitLines(diagnostics: Diagnostics, field: "drift" | "notRun"): readonly string[] {
  const parts = diagnosticsOfParts(diagnostics);
  if (parts.length > 0) return parts.flatMap((part) => unitLines(part, field));
  const report = convertDiagnostics(diagnostics).json[field];
  if (typeof report !== "object" || report === null) return [];
  return Object.entries(report).map(([unit, reason]) => `${unit}: ${String(reason)}`);
}
