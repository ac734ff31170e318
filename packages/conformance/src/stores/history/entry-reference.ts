/** Finds the resource that a call or event is about. */

import { decodeEnvelope, k8sJson, k8sYaml, type ResourceRef } from "@engenho/sdk";
import { CapturedBytes, type CapturedResource } from "./capture.ts";
import type { HistoryEntry } from "./history-entry.ts";

export function referenceOf({ name, args, result }: HistoryEntry): ResourceRef | undefined {
  const reported = result as { readonly ref?: unknown; readonly resource?: CapturedResource };
  const candidates = [
    args[0],
    name === "apply" ? declaredReference(args[0], args[1]) : undefined,
    name === "outside.put" ? declaredReference("native", args[0]) : undefined,
    reported?.ref,
    reported?.resource?.ref,
  ];
  return candidates.find(isReference);
}

function declaredReference(format: unknown, body: unknown): ResourceRef | undefined {
  if (!(body instanceof CapturedBytes)) return undefined;
  if (format === "native") return tryReading(() => decodeEnvelope(body.bytes).ref);
  return tryReading(() => (format === "json" ? k8sJson : k8sYaml).reference(body.bytes));
}

export function isReference(value: unknown): value is ResourceRef {
  const { kind, name, namespace = "" } = (value ?? {}) as Record<string, unknown>;
  return [kind, name, namespace].every((field) => typeof field === "string");
}

/** Bodies may be malformed on purpose, or overwritten by the check. */
export function tryReading<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
