/**
 * Keeps `engenho apply` from running the export of a finished Job or Pod again. Other clients
 * create such an object in order to run it, as `kubectl replace --force` does.
 */

import { finishedBeforeExport, hasFinished } from "@engenho/sdk/internal";
import { invalid } from "../http/api-error.ts";
import { isBuiltIn } from "../kinds/kind.ts";
import { forbiddenField } from "../validation/problems.ts";
import type { JsonObject } from "../values/json.ts";
import { at, objectAt } from "../values/read.ts";
import type { ObjectStore } from "./object-store.ts";
import { isFinalPhase } from "./running-pods.ts";
import { commandManager, type WriteRequest } from "./write-request.ts";

/** The status that marks a new object as finished. One that keeps its uid has its status anyway. */
export function exportedEnd(
  store: ObjectStore,
  request: WriteRequest,
  desired: JsonObject,
): JsonObject | undefined {
  const { kind, namespace, manager, isRestored } = request;
  if (manager !== commandManager || isRestored === true) return undefined;
  if (store.managementOf(kind, namespace) !== "status")
    return isFinishedExport(request, desired) ? objectAt(desired, "status") : undefined;
  if (!isBuiltIn(kind, "Pod") || !isFinalPhase(desired)) return undefined;
  const phase = at(desired, "status", "phase");
  return { phase, reason: finishedBeforeExport, observedGeneration: 1 };
}

export const exportedEndWarning =
  "its status says that it has finished, so it does not run: to run it, delete it and apply it without a status";

/**
 * A cluster drops the status of a new object.
 *
 * @throws ApiError
 */
export function refuseFinishedExport(request: WriteRequest, desired: JsonObject): void {
  if (!isFinishedExport(request, desired)) return;
  const detail =
    "it has finished, and the cluster would run it again: leave it out, or remove its status to run it";
  throw invalid(request.kind, request.name, [forbiddenField("status", detail)]);
}

function isFinishedExport({ kind, manager }: WriteRequest, desired: JsonObject): boolean {
  const isWork = isBuiltIn(kind, "Job") || isBuiltIn(kind, "Pod");
  return manager === commandManager && isWork && hasFinished(kind.kind, desired);
}
