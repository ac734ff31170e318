/** Combines the diagnostics of a mix's parts. */

import type { Diagnostics, StoreBackend } from "@engenho/sdk";
import { linesOfField, readableFields } from "@engenho/sdk/internal";

interface MixState {
  readonly backend: string;
  /** Undefined while the mix is open. The state then depends on the parts. */
  readonly state: "closing" | "closed" | undefined;
  readonly lastError: string | null;
  readonly subscribers: number;
  readonly routeProblems: readonly string[];
}

/** The result includes each part's own diagnostics as `parts`. */
export function joinDiagnostics(
  backends: readonly StoreBackend[],
  { backend, state, lastError, subscribers, routeProblems }: MixState,
): Diagnostics {
  const parts = backends.map((part): Diagnostics => ({
    ...readableFields(part.diagnostics()),
    backend: part.name,
  }));
  const damaged = parts.flatMap((part) =>
    part.damaged.map((entry) => ({ ...entry, where: `${part.backend}: ${entry.where}` })),
  );
  // `failed` means that no operation works, which is not true while one part is healthy.
  const hasFailed = parts.every((part) => part.state === "failed");
  const skippedKinds = new Set(parts.flatMap((part) => linesOfField(part, "skippedKinds")));
  return {
    contract: 1,
    backend,
    state: state ?? (hasFailed ? "failed" : "open"),
    lastError: lastError ?? parts.find((part) => part.lastError !== null)?.lastError ?? null,
    counts: {
      resources: parts.reduce((sum, { counts }) => sum + counts.resources, 0),
      subscribers,
      damaged: damaged.length,
    },
    damaged,
    ...joinLines(parts, "unreadable"),
    ...joinLines(parts, "warnings"),
    ...joinLines(parts, "backupProblems"),
    ...joinLines(parts, "unchecked"),
    ...joinLines(parts, "problems"),
    ...(skippedKinds.size > 0 && { skippedKinds: [...skippedKinds] }),
    ...(routeProblems.length > 0 && { routeProblems: [...routeProblems] }),
    parts,
  };
}

/** Concatenates an optional list of messages. The field is left out if no part has any. */
function joinLines(parts: readonly Diagnostics[], field: string): Record<string, unknown> {
  const lines = parts.flatMap((part) =>
    linesOfField(part, field).map((line) => `${part.backend}: ${line}`),
  );
  return lines.length === 0 ? {} : { [field]: lines };
}
