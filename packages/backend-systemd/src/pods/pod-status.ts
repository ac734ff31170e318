/**
 * Kubernetes' `status` of a Pod. It depends only on what was observed, so it stays the same while
 * nothing happens.
 */

import { shellQuote } from "@engenho/sdk/internal";
import { type ContainerStatus, containerStatus, timestamp } from "./container-status.ts";
import {
  hasStopped,
  hasSucceeded,
  type ObservedContainer,
  type ObservedPod,
} from "./observe-pod.ts";
import type { Pod } from "./pod.ts";
import type { Waiting } from "./pod-directory.ts";

type Phase = "Pending" | "Running" | "Succeeded" | "Failed";

interface Condition {
  readonly type: string;
  readonly status: "True" | "False";
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
}

export interface PodStatus {
  readonly phase: Phase;
  /** Why the Pod is not ready, if its containers' states do not show it in `kubectl describe`. */
  readonly message?: string;
  readonly conditions: readonly Condition[];
  readonly containerStatuses: readonly ContainerStatus[];
  readonly initContainerStatuses?: readonly ContainerStatus[];
  readonly qosClass: string;
  readonly startTime?: string;
  readonly podIP?: string;
  readonly podIPs?: readonly { readonly ip: string }[];
  readonly hostIP?: string;
  readonly hostIPs?: readonly { readonly ip: string }[];
}

/**
 * @param notRun Why the store has not started the Pod, if it has not.
 * @param isDeleted Whether containers that stop will stay stopped.
 */
export function podStatus(
  found: ObservedPod,
  notRun: Waiting | undefined,
  isDeleted: boolean,
): PodStatus {
  const observed = { ...found, isFinished: found.isFinished || isDeleted };
  const { pod, containers, startTime, podIp, hostIp } = observed;
  const inits = containers.filter(({ container }) => container.isInit);
  const mains = containers.filter(({ container }) => !container.isInit);
  const isInitialized = inits.every((each) => each.isDone && hasSucceeded(each));
  const statusOf = (each: ObservedContainer): ContainerStatus =>
    containerStatus(
      each,
      observed,
      notRun ?? observed.waiting ?? defaultWaiting(observed, each, isInitialized),
    );
  const initContainerStatuses = inits.map(statusOf);
  const containerStatuses = mains.map(statusOf);
  const isOver = found.hasEndedEarlier === true || (isDeleted && containers.every(hasStopped));
  const phase =
    found.hasSucceededEarlier === true
      ? "Succeeded"
      : phaseOf(isOver, inits, mains, containerStatuses);

  const notReady = containerStatuses.filter(({ ready }) => !ready).map(({ name }) => name);
  const readiness = readinessOf(phase, notReady, lastChange(mains) ?? startTime);
  const initializedAt = lastChange(inits) ?? startTime;
  const conditions = [
    condition("PodScheduled", undefined, startTime),
    isInitialized
      ? condition("Initialized", undefined, initializedAt)
      : condition("Initialized", { reason: "ContainersNotInitialized" }, startTime),
    { ...readiness, type: "ContainersReady" },
    readiness,
  ];
  const causes = [...initContainerStatuses, ...containerStatuses].flatMap(
    ({ name, ready, state }, index) => {
      const cause =
        state.running === undefined ? state.waiting?.message : containers[index]?.probeFailure;
      return ready || cause === undefined ? [] : [`${name}: ${cause}`];
    },
  );
  return {
    phase,
    ...(causes[0] !== undefined && { message: causes[0] }),
    conditions,
    containerStatuses,
    ...(inits.length > 0 && { initContainerStatuses }),
    qosClass: qosClassOf(pod),
    ...(startTime !== undefined && { startTime: timestamp(startTime) }),
    ...(podIp !== undefined && { podIP: podIp, podIPs: [{ ip: podIp }] }),
    ...(hostIp !== undefined && { hostIP: hostIp, hostIPs: [{ ip: hostIp }] }),
  };
}

/** The line that `live()` gives as its reason, or undefined if the Pod is ready. */
export function whyNotReady(status: PodStatus): string | undefined {
  if (status.phase === "Succeeded") return "completed";
  const unready = [...(status.initContainerStatuses ?? []), ...status.containerStatuses].filter(
    ({ ready }) => !ready,
  );
  const blamed = unready.find(({ state }) => state.terminated?.exitCode !== 0) ?? unready[0];
  if (blamed === undefined) return undefined;
  const { waiting, terminated } = blamed.state;
  if (terminated !== undefined)
    return `the container ${blamed.name} has exited with code ${terminated.exitCode}`;
  if (waiting === undefined)
    return `the container ${blamed.name} is running, and not ready${status.message === undefined ? "" : ` (${status.message})`}`;
  const detail = waiting.message === undefined ? "" : `: ${waiting.message}`;
  return `the container ${blamed.name} is waiting: ${waiting.reason}${detail}`;
}

function defaultWaiting(
  { pod }: ObservedPod,
  observed: ObservedContainer,
  isInitialized: boolean,
): Waiting {
  if (!isInitialized) return { reason: "PodInitializing" };
  if (observed.run === undefined || !hasStopped(observed)) return { reason: "ContainerCreating" };
  return {
    reason: "Stopped",
    message: `its unit is not running: see systemctl status ${shellQuote(pod.name)}`,
  };
}

function phaseOf(
  isOver: boolean,
  inits: readonly ObservedContainer[],
  mains: readonly ObservedContainer[],
  statuses: readonly ContainerStatus[],
): Phase {
  if (inits.some((each) => each.isDone && !hasSucceeded(each))) return "Failed";
  if (isOver || mains.every(({ isDone }) => isDone))
    return mains.every(hasSucceeded) ? "Succeeded" : "Failed";
  const hasRun = ({ state, lastState }: ContainerStatus): boolean =>
    state.waiting === undefined || lastState.terminated !== undefined;
  return statuses.every(hasRun) ? "Running" : "Pending";
}

function readinessOf(
  phase: Phase,
  notReady: readonly string[],
  time: number | undefined,
): Condition {
  if (phase === "Succeeded") return condition("Ready", { reason: "PodCompleted" }, time);
  if (phase === "Failed") return condition("Ready", { reason: "PodFailed" }, time);
  if (notReady.length === 0) return condition("Ready", undefined, time);
  const message = `containers with unready status: [${notReady.join(" ")}]`;
  return condition("Ready", { reason: "ContainersNotReady", message }, time);
}

/** @param unmet Why the condition is false. Undefined if it is true. */
function condition(
  type: string,
  unmet: Pick<Condition, "reason" | "message"> | undefined,
  time: number | undefined,
): Condition {
  return {
    type,
    status: unmet === undefined ? "True" : "False",
    ...(time !== undefined && { lastTransitionTime: timestamp(time) }),
    ...unmet,
  };
}

/** When one of these containers last started, ended, or changed its readiness. */
function lastChange(containers: readonly ObservedContainer[]): number | undefined {
  const times = containers.flatMap(({ run, startedUp, readiness }) => [
    run?.started,
    run?.end?.time,
    startedUp,
    readiness?.time,
  ]);
  const known = times.filter((time) => time !== undefined);
  return known.length === 0 ? undefined : Math.max(...known);
}

function qosClassOf({ spec }: Pod): string {
  const amounts = spec.containers.flatMap(({ resources: { limits, requests } }) => [
    { limit: limits.cpu, request: requests.cpu },
    { limit: limits.memory, request: requests.memory },
  ]);
  if (amounts.every(({ request }) => request === undefined)) return "BestEffort";
  return amounts.every(({ limit, request }) => limit !== undefined && limit === request)
    ? "Guaranteed"
    : "Burstable";
}
