/** Table columns for workloads. */

import { ageOf, durationText } from "../values/age.ts";
import { type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, numberAt, textAt } from "../values/read.ts";
import {
  age,
  type Column,
  column,
  containerColumns,
  labelsText,
  selectorText,
  valueAt,
  wide,
} from "./column.ts";

const templateColumns = containerColumns("spec", "template", "spec");
const selector = wide("Selector", (object) => selectorText(at(object, "spec", "selector")));
const count = (...path: readonly string[]): Column["cell"] => valueAt(...path)(0);
const countText =
  (...path: readonly string[]): Column["cell"] =>
  (object) =>
    String(numberAt(object, ...path));
const readyOfWanted = column(
  "Ready",
  (object) =>
    `${numberAt(object, "status", "readyReplicas")}/${numberAt(object, "spec", "replicas")}`,
);

const replicas: readonly Column[] = [
  column("Desired", count("spec", "replicas")),
  column("Current", count("status", "replicas")),
  column("Ready", count("status", "readyReplicas")),
  age,
  ...templateColumns,
];

function jobStatus(job: JsonObject): string {
  const holds = listAt(job, "status", "conditions").filter((one) => at(one, "status") === "True");
  const conditions = new Set(holds.map((one) => textAt(one, "type")));
  if (conditions.has("Complete")) return "Complete";
  if (conditions.has("Failed")) return "Failed";
  if (at(job, "metadata", "deletionTimestamp") !== undefined) return "Terminating";
  const others = ["Suspended", "FailureTarget", "SuccessCriteriaMet"];
  return others.find((type) => conditions.has(type)) ?? "Running";
}

function jobCompletions(job: JsonObject): string {
  const succeeded = numberAt(job, "status", "succeeded");
  if (at(job, "spec", "completions") !== undefined) {
    return `${succeeded}/${numberAt(job, "spec", "completions")}`;
  }
  const parallelism = numberAt(job, "spec", "parallelism");
  return `${succeeded}/1${parallelism > 1 ? ` of ${parallelism}` : ""}`;
}

function jobDuration(job: JsonObject): string {
  const start = textAt(job, "status", "startTime");
  if (start === undefined) return "";
  const end = textAt(job, "status", "completionTime");
  if (end === undefined) return ageOf(start);
  return durationText(Math.floor((Date.parse(end) - Date.parse(start)) / 1_000));
}

export const workloadColumns: Readonly<Record<string, readonly Column[]>> = {
  Deployment: [
    readyOfWanted,
    column("Up-to-date", countText("status", "updatedReplicas")),
    column("Available", countText("status", "availableReplicas")),
    age,
    ...templateColumns,
    selector,
  ],
  StatefulSet: [readyOfWanted, age, ...templateColumns],
  ReplicaSet: [...replicas, selector],
  ReplicationController: [
    ...replicas,
    wide("Selector", (object) => labelsText(at(object, "spec", "selector"))),
  ],
  DaemonSet: [
    column("Desired", count("status", "desiredNumberScheduled")),
    column("Current", count("status", "currentNumberScheduled")),
    column("Ready", count("status", "numberReady")),
    column("Up-to-date", count("status", "updatedNumberScheduled")),
    column("Available", count("status", "numberAvailable")),
    column("Node Selector", (object) =>
      labelsText(at(object, "spec", "template", "spec", "nodeSelector")),
    ),
    age,
    ...templateColumns,
    selector,
  ],
  Job: [
    column("Status", jobStatus),
    column("Completions", jobCompletions),
    column("Duration", jobDuration),
    age,
    ...templateColumns,
    selector,
  ],
  CronJob: [
    column("Schedule", valueAt("spec", "schedule")()),
    column("Timezone", valueAt("spec", "timeZone")("<none>")),
    column("Suspend", (object) => (at(object, "spec", "suspend") === true ? "True" : "False")),
    column("Active", (object) => listAt(object, "status", "active").length),
    column("Last Schedule", (object) => {
      const last = textAt(object, "status", "lastScheduleTime");
      return last === undefined ? "<none>" : ageOf(last);
    }),
    age,
    ...containerColumns("spec", "jobTemplate", "spec", "template", "spec"),
    wide("Selector", (object) =>
      selectorText(at(object, "spec", "jobTemplate", "spec", "selector")),
    ),
  ],
  PodTemplate: [
    ...containerColumns("template", "spec").map(({ name, cell }) => column(name, cell)),
    column("Pod Labels", (object) => labelsText(at(object, "template", "metadata", "labels"))),
  ],
  ControllerRevision: [
    column("Controller", (object) => {
      const [owner] = listAt(object, "metadata", "ownerReferences");
      return owner === undefined
        ? "<none>"
        : `${textAt(owner, "kind")?.toLowerCase()}.${textAt(owner, "apiVersion")?.split("/")[0]}/${textAt(owner, "name")}`;
    }),
    column("Revision", valueAt("revision")(0)),
    age,
  ],
  PodDisruptionBudget: [
    column("Min Available", (object) => plainText(at(object, "spec", "minAvailable") ?? "N/A")),
    column("Max Unavailable", (object) => plainText(at(object, "spec", "maxUnavailable") ?? "N/A")),
    column("Allowed Disruptions", count("status", "disruptionsAllowed")),
    age,
  ],
};
