/** The result of `live()` for a Pod. */

import type { LiveState } from "@engenho/sdk";
import type { SupervisorParts } from "../supervisor.ts";
import { timestamp } from "./container-status.ts";
import type { ObservedPod } from "./observe-pod.ts";
import { containerUnitName, isMarkedForDeletion, sandboxUnitName } from "./pod.ts";
import { podStatus, whyNotReady } from "./pod-status.ts";

/** A delete that is waiting for the Pod's containers to stop. */
export interface Deletion {
  /** When they will be killed, in milliseconds since the epoch. */
  readonly deadlineMs: number;
  readonly graceSeconds: number;
}

interface LivePodOptions {
  /** Why the store has not started the Pod. */
  readonly notRun: string | undefined;
  readonly deletion: Deletion | undefined;
  /** Leaves out the units, whose logs take a child process each. */
  readonly isStatusOnly: boolean;
}

/**
 * The object has `status`, `metadata` during a delete, and the state of each unit under the unit's
 * name without its suffix.
 */
export async function livePod(
  observed: ObservedPod,
  parts: SupervisorParts,
  { notRun, deletion, isStatusOnly }: LivePodOptions,
): Promise<Omit<LiveState, "ref">> {
  const { pod } = observed;
  const waiting =
    notRun === undefined ? undefined : { reason: "CreateContainerConfigError", message: notRun };
  const status = podStatus(observed, waiting, deletion !== undefined || isMarkedForDeletion(pod));
  const object: Record<string, unknown> = { status };
  if (deletion !== undefined) {
    object["metadata"] = {
      deletionTimestamp: timestamp(deletion.deadlineMs * 1_000),
      deletionGracePeriodSeconds: deletion.graceSeconds,
    };
  }
  if (!isStatusOnly) {
    const containers = pod.spec.containers.map((container) => containerUnitName(pod, container));
    for (const unit of [sandboxUnitName(pod.name), ...containers])
      object[unit.replace(/\.service$/, "")] = (await parts.inspect(unit, "Service")).object;
  }
  const reason = deletion === undefined ? (notRun ?? whyNotReady(status)) : "it is being deleted";
  const hasNothingToDo = status.phase === "Succeeded" || observed.hasEndedEarlier === true;
  return {
    ready: hasNothingToDo ? null : reason === undefined,
    reason: reason ?? null,
    object,
  };
}
