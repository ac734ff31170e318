/** Checks the kinds that run Pods. */

import type { InvalidField } from "../http/api-error.ts";
import { isSame, type JsonObject, omit } from "../values/json.ts";
import { at, listAt, numberAt, objectAt, textAt } from "../values/read.ts";
import { checkPodSpec } from "./pod-spec.ts";
import {
  type Check,
  checkImmutable,
  forbiddenField,
  invalidValue,
  required,
  unsupported,
} from "./problems.ts";

/** For workloads whose Pods run until they are stopped. */
const checkWorkload: Check = (object, before) => {
  const template = objectAt(object, "spec", "template");
  const selector = at(object, "spec", "selector");
  const claims = listAt(object, "spec", "volumeClaimTemplates").flatMap(
    (claim) => textAt(claim, "metadata", "name") ?? [],
  );
  const restartPolicy = at(template, "spec", "restartPolicy");
  return [
    ...checkReplicas(object),
    ...(selector === undefined
      ? [required("spec.selector")]
      : checkSelector(object, selector as JsonObject)),
    ...checkPodSpec(template["spec"], "spec.template.spec", claims),
    ...(restartPolicy === undefined || restartPolicy === "Always"
      ? []
      : [unsupported("spec.template.spec.restartPolicy", restartPolicy, ["Always"])]),
    ...checkImmutable(object, before, "spec.selector"),
  ];
};

function checkReplicas(object: JsonObject): readonly InvalidField[] {
  const replicas = numberAt(object, "spec", "replicas");
  const detail = "must be greater than or equal to 0";
  return replicas < 0 ? [invalidValue("spec.replicas", replicas, detail)] : [];
}

/** The selector must match the labels of the Pod template. */
function checkSelector(object: JsonObject, selector: JsonObject): readonly InvalidField[] {
  const wanted = Object.entries(objectAt(selector, "matchLabels"));
  if (wanted.length === 0 && listAt(selector, "matchExpressions").length === 0) {
    return [invalidValue("spec.selector", selector, "empty selector is invalid for deployment")];
  }
  const labels = objectAt(object, "spec", "template", "metadata", "labels");
  if (wanted.every(([key, value]) => labels[key] === value)) return [];
  const detail = "`selector` does not match template `labels`";
  return [invalidValue("spec.template.metadata.labels", labels, detail)];
}

function checkJobSpec(spec: JsonObject, path: string): readonly InvalidField[] {
  const field = `${path}.template.spec`;
  const alwaysRestarts = at(spec, "template", "spec", "restartPolicy") === "Always";
  return [
    ...checkPodSpec(at(spec, "template", "spec"), field),
    ...(alwaysRestarts
      ? [required(`${field}.restartPolicy`, 'valid values: "OnFailure", "Never"')]
      : []),
  ];
}

function checkSchedule(schedule: string | undefined): readonly InvalidField[] {
  if (schedule === undefined) return [required("spec.schedule")];
  const fields = schedule.trim().split(/\s+/);
  if (fields.length === 5 || /^(?:@|(?:CRON_)?TZ=)/.test(schedule)) return [];
  const detail = `expected exactly 5 fields, found ${fields.length}: [${fields.join(" ")}]`;
  return [invalidValue("spec.schedule", schedule, detail)];
}

const checkStatefulSet: Check = (set, before) => {
  const mutable = [
    "replicas",
    "ordinals",
    "template",
    "updateStrategy",
    "revisionHistoryLimit",
    "persistentVolumeClaimRetentionPolicy",
  ];
  const fixedPart = (one: JsonObject): JsonObject =>
    omit(objectAt(one, "spec"), ...mutable, "minReadySeconds");
  const detail = `updates to statefulset spec for fields other than '${mutable.join("', '")}' and 'minReadySeconds' are forbidden`;
  return [
    ...checkWorkload(set, undefined),
    ...(isSame(fixedPart(set), fixedPart(before ?? set)) ? [] : [forbiddenField("spec", detail)]),
  ];
};

function checkStrategy(deployment: JsonObject): readonly InvalidField[] {
  const { type, rollingUpdate } = objectAt(deployment, "spec", "strategy");
  if (type !== "Recreate" || rollingUpdate === undefined) return [];
  return [
    forbiddenField(
      "spec.strategy.rollingUpdate",
      "may not be specified when strategy `type` is 'Recreate'",
    ),
  ];
}

export const workloadChecks: Readonly<Record<string, Check>> = {
  Pod: (pod) => checkPodSpec(pod["spec"], "spec"),
  Deployment: (deployment, before) => [
    ...checkWorkload(deployment, before),
    ...checkStrategy(deployment),
  ],
  ReplicaSet: checkWorkload,
  StatefulSet: checkStatefulSet,
  DaemonSet: checkWorkload,
  Job: (job) => checkJobSpec(objectAt(job, "spec"), "spec"),
  CronJob: (job) => [
    ...checkSchedule(textAt(job, "spec", "schedule")),
    ...checkJobSpec(objectAt(job, "spec", "jobTemplate", "spec"), "spec.jobTemplate.spec"),
  ],
};
