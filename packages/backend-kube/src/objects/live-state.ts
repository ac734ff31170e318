/** Derives from an object's status whether it is ready. */

import type { LiveState } from "@engenho/sdk";
import type { KubeObject } from "./kube-object.ts";

/** The status fields that many kinds share. */
interface Status {
  readonly conditions?:
    | readonly { readonly type: string; readonly status: string; readonly message?: string }[]
    | null;
  readonly phase?: string;
  readonly observedGeneration?: number;
  readonly replicas?: number;
  readonly readyReplicas?: number;
}

type Readiness = Pick<LiveState, "ready" | "reason">;

/** Conditions that by convention summarize a whole object. */
const summaryConditions = new Set(["Ready", "Available", "Complete", "Established"]);

/** The healthy phases of kinds that have no such condition. */
const healthyPhases = new Set(["Active", "Bound", "Available", "Running", "Succeeded"]);

const ready: Readiness = { ready: true, reason: null };

export function liveState(object: KubeObject): Omit<LiveState, "ref"> {
  return { ...readinessOf(object), object };
}

function readinessOf(object: KubeObject): Readiness {
  const { deletionTimestamp, generation = 0 } = object.metadata;
  if (deletionTimestamp !== undefined) return notReady("it is being deleted");
  const status = (object["status"] ?? {}) as Status;
  const { phase, observedGeneration, replicas, readyReplicas = 0 } = status;
  if (observedGeneration !== undefined && observedGeneration < generation)
    return notReady("its controller has not seen the last change yet");
  // A new CustomResourceDefinition has `conditions: null`.
  const conditions = Array.isArray(status.conditions) ? status.conditions : [];
  const failure = conditions.find((each) =>
    each.type === "Failed"
      ? each.status === "True"
      : summaryConditions.has(each.type) && each.status !== "True",
  );
  if (failure !== undefined) {
    const detail = failure.message ? `: ${failure.message}` : "";
    return notReady(`${failure.type} is ${failure.status}${detail}`);
  }
  if (conditions.some(({ type }) => summaryConditions.has(type))) return ready;
  if (phase !== undefined) return healthyPhases.has(phase) ? ready : notReady(`it is ${phase}`);
  if (replicas === undefined) return { ready: null, reason: null };
  if (readyReplicas >= replicas) return ready;
  return notReady(`${readyReplicas} of ${replicas} replicas are ready`);
}

function notReady(reason: string): Readiness {
  return { ready: false, reason };
}
