/** Refuses the updates of Pods, Jobs and claims that a cluster refuses. */

import type { InvalidField } from "../http/api-error.ts";
import { isObject, isSame, type Json, type JsonObject, omit } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { forbiddenField } from "./problems.ts";

type UpdateCheck = (
  object: JsonObject,
  before: JsonObject,
  subresource: string | undefined,
) => readonly InvalidField[];

/** Where a Pod may run. It can change until the Pod is scheduled. */
const placementFields = ["affinity", "nodeSelector", "schedulingGates", "tolerations"];

const checkPodUpdate: UpdateCheck = (pod, before, subresource) => {
  const mutable = ["activeDeadlineSeconds", "schedulingGates", "tolerations"];
  const mutableInContainers = ["image"];
  if (listAt(before, "spec", "schedulingGates").length > 0) mutable.push(...placementFields);
  if (subresource === "ephemeralcontainers") mutable.push("ephemeralContainers");
  if (subresource === "resize") {
    mutable.push("resources");
    mutableInContainers.push("resources", "resizePolicy");
  }
  const fixedPart = (object: JsonObject): Json => {
    const containers = (field: string): Json =>
      listAt(object, "spec", field).map((one) =>
        isObject(one) ? omit(one, ...mutableInContainers) : one,
      );
    return {
      ...omit(objectAt(object, "spec"), ...mutable),
      containers: containers("containers"),
      initContainers: containers("initContainers"),
    };
  };
  if (isSame(fixedPart(pod), fixedPart(before))) return [];
  const detail =
    "pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)";
  return [forbiddenField("spec", detail)];
};

const checkJobUpdate: UpdateCheck = (job, before) => {
  const isSuspended = at(before, "spec", "suspend") === true;
  const fixedTemplate = (object: JsonObject): Json => {
    const template = objectAt(object, "spec", "template");
    return isSuspended ? omit(objectAt(template, "spec"), ...placementFields) : template;
  };
  const changed = ["selector", "completionMode"].filter(
    (name) => !isSame(at(job, "spec", name), at(before, "spec", name)),
  );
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
