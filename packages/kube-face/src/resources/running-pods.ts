/** What a write means for a Pod that the store runs itself. */

import { finishedBeforeExport } from "@engenho/sdk/internal";
import type { CachedObject } from "../cache/cached-object.ts";
import { isBuiltIn } from "../kinds/kind.ts";
import type { JsonObject } from "../values/json.ts";
import { textAt } from "../values/read.ts";
import type { ObjectStore } from "./object-store.ts";
import { commandManager, type WriteRequest } from "./write-request.ts";

/**
 * `engenho apply` also undoes what an administrator did to a Pod's units, which the store does when
 * it is given the bytes that it has. A controller's write must not. Returns warnings.
 *
 * @throws BackendError
 */
export async function repairIfApplied(
  store: ObjectStore,
  { kind, manager, isDryRun }: WriteRequest,
  { ref, revision, management }: CachedObject,
): Promise<readonly string[]> {
  if (management !== "status" || manager !== commandManager || isDryRun === true) return [];
  const format = store.cheapestFormatOf(kind);
  const { body } = await store.backend.get(ref, format);
  const options = store.preconditionsOf(kind).includes("replace") ? { ifRevision: revision } : {};
  return (await store.backend.apply(format, body, options)).warnings ?? [];
}

/**
 * The status with which `engenho apply` creates the export of a finished Pod, so that it does not
 * run again. Other clients create a Pod in order to run it, as `kubectl replace --force` does.
 */
export function exportedEnd(
  store: ObjectStore,
  { kind, namespace, manager }: WriteRequest,
  desired: JsonObject,
): JsonObject | undefined {
  const phase = textAt(desired, "status", "phase");
  if (manager !== commandManager || (phase !== "Succeeded" && phase !== "Failed")) return undefined;
  if (!isBuiltIn(kind, "Pod") || store.managementOf(kind, namespace) !== "status") return undefined;
  return { phase, reason: finishedBeforeExport, observedGeneration: 1 };
}

export const exportedEndWarning =
  "its status says that it has finished, so it does not run: to run it, delete it and apply it without a status";
