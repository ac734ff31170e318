/** Refuses the updates of Pods, Jobs and claims that a cluster refuses. */

import type { InvalidField } from "../http/api-error.ts";
import { isSame, type Json, type JsonObject, omit } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { checkPodUpdate } from "./pod-update.ts";
import { forbiddenField } from "./problems.ts";

type UpdateCheck = (
  object: JsonObject,
  before: JsonObject,
  subresource: string | undefined,
) => readonly InvalidField[];

/** Where a Job's Pods may run. It can change while the Job is suspended. */
const placementFields = ["affinity", "nodeSelector", "schedulingGates", "tolerations"];

const checkJobUpdate: UpdateCheck = (job, before) => {
  const isSuspended = at(before, "spec", "suspend") === true;
  const fixedTemplate = (object: JsonObject): Json => {
    const template = objectAt(object, "spec", "template");
    if (!isSuspended) return template;
    const withoutResources = (field: string): Json =>
      listAt(template, "spec", field).map((container) => omit(objectAt(container), "resources"));
    return {
      ...omit(objectAt(template, "spec"), ...placementFields),
      containers: withoutResources("containers"),
      initContainers: withoutResources("initContainers"),
    };
  };
  const fixed = ["selector", "completionMode"];
  if (at(job, "spec", "completionMode") !== "Indexed") fixed.push("completions");
  const changed = fixed.filter((name) => !isSame(at(job, "spec", name), at(before, "spec", name)));
  if (!isSame(fixedTemplate(job), fixedTemplate(before))) changed.push("template");
  return changed.map((name) => ({
    field: `spec.${name}`,
    reason: "FieldValueInvalid",
    message: "Invalid value: field is immutable",
  }));
};

const checkClaimUpdate: UpdateCheck = (claim, before) => {
  const mutable = ["volumeAttributesClassName"];
  // Controllers fill these in once.
  if (textAt(before, "spec", "volumeName") === undefined) mutable.push("volumeName");
  if (at(before, "spec", "storageClassName") === undefined) mutable.push("storageClassName");
  // A cluster resizes only bound claims. Nothing binds claims here, so every claim can be resized.
  mutable.push("resources");
  const fixedPart = (object: JsonObject): Json => omit(objectAt(object, "spec"), ...mutable);
  if (isSame(fixedPart(claim), fixedPart(before))) return [];
  const detail =
    "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims";
  return [forbiddenField("spec", detail)];
};

export const updateChecks: Readonly<Record<string, UpdateCheck>> = {
  Job: checkJobUpdate,
  PersistentVolumeClaim: checkClaimUpdate,
  Pod: checkPodUpdate,
};
