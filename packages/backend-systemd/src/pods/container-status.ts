/** A container's entry in the status of a Pod. */

import { hasStopped, type ObservedContainer, type ObservedPod } from "./observe-pod.ts";
import type { Run, Waiting } from "./pod-directory.ts";

interface Terminated {
  readonly exitCode: number;
  readonly reason: string;
  readonly message?: string | undefined;
  readonly startedAt?: string;
  readonly finishedAt?: string;
  readonly containerID?: string | undefined;
}

/** At most one field is set. */
interface ContainerState {
  readonly waiting?: Waiting;
  readonly running?: { readonly startedAt: string };
  readonly terminated?: Terminated;
}

/** Kubernetes' `ContainerStatus`. */
export interface ContainerStatus {
  readonly name: string;
  readonly image: string;
  readonly imageID: string;
  readonly ready: boolean;
  readonly started: boolean;
  readonly restartCount: number;
  readonly state: ContainerState;
  readonly lastState: ContainerState;
}

/** @param waiting Why containers that have no reason of their own do not run. */
export function containerStatus(
  observed: ObservedContainer,
  pod: ObservedPod,
  waiting: Waiting,
): ContainerStatus {
  const { container, run, readiness, startedUp, imageId } = observed;
  const { state, lastState } = statesOf(observed, pod, waiting);
  const hasProbe = (kind: string): boolean => container.probes.some((probe) => probe.kind === kind);
  const started = state.running !== undefined && (!hasProbe("startup") || startedUp !== undefined);
  const isServing =
    started &&
    observed.unitState === "active" &&
    (!hasProbe("readiness") || readiness?.isReady === true);
  return {
    name: container.name,
    image: container.image,
    imageID: imageId ?? "",
    ready: container.isInit ? observed.isDone && state.terminated?.exitCode === 0 : isServing,
    started,
    restartCount: run?.restarts ?? 0,
    state,
    lastState,
  };
}

/** Formats microseconds since the epoch as Kubernetes does. */
export function timestamp(microseconds: number): string {
  return new Date(microseconds / 1_000).toISOString().replace(/\.\d+Z$/, "Z");
}

function statesOf(
  observed: ObservedContainer,
  pod: ObservedPod,
  waiting: Waiting,
): Pick<ContainerStatus, "state" | "lastState"> {
  const { run, previousRun, unitState } = observed;
  const runtime = pod.pod.context.runtime.name;
  const lastState = endedState(previousRun, runtime);
  if (run === undefined) return { state: { waiting: observed.waiting ?? waiting }, lastState };
  if (run.end !== undefined) {
    const ended = endedState(run, runtime);
    const isOver = observed.isDone || pod.isFinished;
    const next = isOver
      ? undefined
      : (observed.waiting ?? pod.waiting ?? (hasStopped(observed) ? waiting : undefined));
    return next === undefined
      ? { state: ended, lastState }
      : { state: { waiting: next }, lastState: ended };
  }
  if (unitState === "activating")
    return { state: { waiting: { reason: "ContainerCreating" } }, lastState };
  if (!hasStopped(observed))
    return { state: { running: { startedAt: timestamp(run.started) } }, lastState };
  // The host crashed while the container ran, and the sandbox has not started since.
  const lost = {
    terminated: { exitCode: 255, reason: "Unknown", startedAt: timestamp(run.started) },
  };
  return pod.isFinished ? { state: lost, lastState } : { state: { waiting }, lastState: lost };
}

function endedState(run: Run | undefined, runtime: string): ContainerState {
  if (run?.end === undefined) return {};
  const { exitCode, reason, message, time, containerId } = run.end;
  const terminated = {
    exitCode,
    reason,
    ...(message !== undefined && { message }),
    startedAt: timestamp(run.started),
    finishedAt: timestamp(time),
    ...(containerId !== undefined && { containerID: `${runtime}://${containerId}` }),
  };
  return { terminated };
}
