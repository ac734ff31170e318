/** Table columns for Pods. The status column summarizes the states of the containers. */

import { ageOf } from "../values/age.ts";
import type { Json, JsonObject } from "../values/json.ts";
import { at, listAt, numberAt, textAt } from "../values/read.ts";
import { age, type Column, column, valueAt, wide } from "./column.ts";

interface Summary {
  readonly ready: number;
  readonly total: number;
  readonly status: string;
  readonly restarts: number;
  /** When the most recently restarted container terminated. */
  readonly lastRestart: string | undefined;
}

function terminationReason(status: Json, state: "state" | "lastState"): string | undefined {
  const ended = at(status, state, "terminated");
  if (ended === undefined) return undefined;
  const signal = numberAt(ended, "signal");
  const code = signal === 0 ? `ExitCode:${numberAt(ended, "exitCode")}` : `Signal:${signal}`;
  return textAt(ended, "reason") ?? code;
}

/** The state of the first init container that has not finished, if any. */
function initStatus(pod: JsonObject, isSidecar: (status: Json) => boolean): string | undefined {
  const total = listAt(pod, "spec", "initContainers").length;
  for (const [index, status] of listAt(pod, "status", "initContainerStatuses").entries()) {
    const end = terminationReason(status, "state");
    if (end !== undefined && numberAt(status, "state", "terminated", "exitCode") === 0) continue;
    if (isSidecar(status) && at(status, "started") === true) continue;
    if (end !== undefined) return `Init:${end}`;
    const waiting = textAt(status, "state", "waiting", "reason");
    if (waiting !== undefined && waiting !== "PodInitializing") return `Init:${waiting}`;
    return `Init:${index}/${total}`;
  }
  return undefined;
}

/** Summarizes the container states. If they differ, the first container's state is shown. */
function containerStatus(
  statuses: readonly Json[],
  isPodReady: boolean,
  otherwise: string,
): string {
  let reason = otherwise;
  let failure: string | undefined;
  for (const status of statuses.toReversed()) {
    const end = terminationReason(status, "state");
    reason = textAt(status, "state", "waiting", "reason") ?? end ?? reason;
    if (end !== undefined && numberAt(status, "state", "terminated", "exitCode") !== 0)
      failure = end;
  }
  if (reason !== "Completed") return reason;
  const runs = statuses.some((one) => at(one, "ready") === true && at(one, "state", "running"));
  if (runs && isPodReady) return "Running";
  return failure ?? (runs ? "NotReady" : reason);
}

function summarize(pod: JsonObject): Summary {
  const sidecars = new Set(
    listAt(pod, "spec", "initContainers")
      .filter((one) => at(one, "restartPolicy") === "Always")
      .map((one) => textAt(one, "name")),
  );
  const isSidecar = (status: Json): boolean => sidecars.has(textAt(status, "name"));
  const statuses = listAt(pod, "status", "containerStatuses");
  const inits = listAt(pod, "status", "initContainerStatuses");
  const conditions = listAt(pod, "status", "conditions");
  const isGated = conditions.some((one) => at(one, "reason") === "SchedulingGated");
  const isReady = conditions.some(
    (one) => at(one, "type") === "Ready" && at(one, "status") === "True",
  );
  const phase = textAt(pod, "status", "phase") ?? "Pending";
  const general = isGated ? "SchedulingGated" : (textAt(pod, "status", "reason") ?? phase);
  const initializing = initStatus(pod, isSidecar);
  const counted = initializing === undefined ? [...inits.filter(isSidecar), ...statuses] : inits;
  const isTerminating =
    at(pod, "metadata", "deletionTimestamp") !== undefined &&
    phase !== "Succeeded" &&
    phase !== "Failed";
  const ends = counted.flatMap((one) => textAt(one, "lastState", "terminated", "finishedAt") ?? []);
  return {
    ready: [...inits.filter(isSidecar), ...statuses].filter((one) => at(one, "ready") === true)
      .length,
    total: listAt(pod, "spec", "containers").length + sidecars.size,
    status: isTerminating
      ? "Terminating"
      : (initializing ?? containerStatus(statuses, isReady, general)),
    restarts: counted.reduce<number>((sum, one) => sum + numberAt(one, "restartCount"), 0),
    lastRestart: ends.toSorted().at(-1),
  };
}

function readinessGates(pod: JsonObject): string {
  const gates = listAt(pod, "spec", "readinessGates");
  if (gates.length === 0) return "<none>";
  const conditions = listAt(pod, "status", "conditions");
  const open = gates.filter((gate) =>
    conditions.some(
      (one) => at(one, "type") === at(gate, "conditionType") && at(one, "status") === "True",
    ),
  );
  return `${open.length}/${gates.length}`;
}

export const podColumns: readonly Column[] = [
  column("Ready", (pod) => {
    const { ready, total } = summarize(pod);
    return `${ready}/${total}`;
  }),
  column("Status", (pod) => summarize(pod).status),
  column("Restarts", (pod) => {
    const { restarts, lastRestart } = summarize(pod);
    const since = restarts === 0 || lastRestart === undefined ? "" : ` (${ageOf(lastRestart)} ago)`;
    return `${restarts}${since}`;
  }),
  age,
  wide("IP", valueAt("status", "podIP")("<none>")),
  wide("Node", valueAt("spec", "nodeName")("<none>")),
  wide("Nominated Node", valueAt("status", "nominatedNodeName")("<none>")),
  wide("Readiness Gates", readinessGates),
];
