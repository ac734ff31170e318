/** Checks the kinds that run Pods. */

import type { InvalidField } from "../http/api-error.ts";
import { type JsonObject, plainText } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { checkLabelSelector, selects } from "./label-selector.ts";
import { checkLabels } from "./names.ts";
import { checkPodSpec } from "./pod-spec.ts";
import {
  type Check,
  checkImmutable,
  checkNotNegative,
  checkOneOf,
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
    ...checkNotNegative(object["spec"], "spec", [
      "replicas",
      "minReadySeconds",
      "revisionHistoryLimit",
    ]),
    ...(selector === undefined
      ? [required("spec.selector")]
      : checkSelector(object, selector as JsonObject)),
    ...checkLabels(at(template, "metadata", "labels"), "spec.template.labels"),
    ...checkPodSpec(template["spec"], "spec.template.spec", claims),
    ...(restartPolicy === undefined || restartPolicy === "Always"
      ? []
      : [unsupported("spec.template.spec.restartPolicy", restartPolicy, ["Always"])]),
    ...checkImmutable(object, before, "spec.selector"),
  ];
};

function checkSelector(object: JsonObject, selector: JsonObject): readonly InvalidField[] {
  const wanted = Object.keys(objectAt(selector, "matchLabels"));
  if (wanted.length === 0 && listAt(selector, "matchExpressions").length === 0) {
    return [invalidValue("spec.selector", selector, "empty selector is invalid for deployment")];
  }
  return checkTemplateIsSelected(object, selector);
}

function checkTemplateIsSelected(
  object: JsonObject,
  selector: JsonObject,
): readonly InvalidField[] {
  const problems = checkLabelSelector(selector, "spec.selector");
  if (problems.length > 0) return problems;
  const labels = objectAt(object, "spec", "template", "metadata", "labels");
  if (selects(selector, labels)) return [];
  const detail = "`selector` does not match template `labels`";
  return [invalidValue("spec.template.metadata.labels", labels, detail)];
}

function checkJobSpec(spec: JsonObject, path: string): readonly InvalidField[] {
  const field = `${path}.template.spec`;
  const alwaysRestarts = at(spec, "template", "spec", "restartPolicy") === "Always";
  return [
    ...checkNotNegative(spec, path, ["parallelism", "completions", "backoffLimit"]),
    ...checkLabels(at(spec, "template", "metadata", "labels"), `${path}.template.labels`),
    ...checkPodSpec(at(spec, "template", "spec"), field),
    ...(alwaysRestarts
      ? [required(`${field}.restartPolicy`, 'valid values: "OnFailure", "Never"')]
      : []),
  ];
}

const checkJob: Check = (job) => {
  const spec = objectAt(job, "spec");
  const problems = checkJobSpec(spec, "spec");
  if (spec["selector"] === undefined) return [required("spec.selector"), ...problems];
  return [...checkTemplateIsSelected(job, objectAt(spec, "selector")), ...problems];
};

function checkSchedule(schedule: string | undefined): readonly InvalidField[] {
  if (schedule === undefined) return [required("spec.schedule")];
  const fields = schedule.trim().split(/\s+/);
  if (fields.length === 5 || /^(?:@|(?:CRON_)?TZ=)/.test(schedule)) return [];
  const detail = `expected exactly 5 fields, found ${fields.length}: [${fields.join(" ")}]`;
  return [invalidValue("spec.schedule", schedule, detail)];
}

const checkStatefulSet: Check = (set, before) => [
  ...checkWorkload(set, before),
  ...checkSetStrategy(objectAt(set, "spec", "updateStrategy")),
  ...checkImmutable(set, before, "spec.volumeClaimTemplates"),
  ...checkImmutable(set, before, "spec.serviceName"),
  ...checkImmutable(set, before, "spec.podManagementPolicy"),
];

function checkSetStrategy({ type, rollingUpdate }: JsonObject): readonly InvalidField[] {
  const path = "spec.updateStrategy";
  if (type !== "OnDelete" || rollingUpdate === undefined) {
    return checkOneOf(path, type, ["OnDelete", "RollingUpdate"]);
  }
  const detail = "only allowed for updateStrategy 'RollingUpdate'";
  return [invalidValue(`${path}.rollingUpdate`, rollingUpdate, detail)];
}

function* checkStrategy(deployment: JsonObject): Generator<InvalidField> {
  const path = "spec.strategy.rollingUpdate";
  const { type, rollingUpdate } = objectAt(deployment, "spec", "strategy");
  yield* checkOneOf("spec.strategy", type, ["Recreate", "RollingUpdate"]);
  if (rollingUpdate === undefined) return;
  if (type === "Recreate") {
    yield forbiddenField(path, "may not be specified when strategy `type` is 'Recreate'");
    return;
  }
  const limits = ["maxSurge", "maxUnavailable"];
  yield* checkNotNegative(rollingUpdate, path, limits);
  for (const name of limits) {
    const text = textAt(rollingUpdate, name);
    if (text === undefined || /^\d+%$/.test(text)) continue;
    const detail = "a valid percent string must be a numeric string followed by an ending '%'";
    yield invalidValue(`${path}.${name}`, text, detail);
  }
  if (limits.every((name) => Number.parseInt(plainText(at(rollingUpdate, name)), 10) === 0)) {
    yield invalidValue(`${path}.maxUnavailable`, 0, "may not be 0 when `maxSurge` is 0");
  }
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
  Job: checkJob,
  CronJob: (job) => [
    ...checkSchedule(textAt(job, "spec", "schedule")),
    ...checkJobSpec(objectAt(job, "spec", "jobTemplate", "spec"), "spec.jobTemplate.spec"),
  ],
};
