/** Refuses the updates of a Pod's spec that a cluster refuses. */

import type { InvalidField } from "../http/api-error.ts";
import {
  canonicalJson,
  isObject,
  isSame,
  type Json,
  type JsonObject,
  omit,
} from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import { forbiddenField, invalidValue, type Problems } from "./problems.ts";

export function checkPodUpdate(
  pod: JsonObject,
  before: JsonObject,
  subresource: string | undefined,
): readonly InvalidField[] {
  const spec = objectAt(pod, "spec");
  const old = objectAt(before, "spec");
  return [
    ...checkDeadline(spec, old),
    ...checkTolerations(spec, old),
    ...checkGates(spec, old),
    ...(isGated(old) ? checkNodeSelector(spec, old) : []),
    ...checkOtherFields(spec, old, subresource),
  ];
}

/** The nodes that a gated Pod may run on can still be narrowed. */
function isGated(spec: JsonObject): boolean {
  return listAt(spec, "schedulingGates").length > 0;
}

function* checkDeadline(spec: JsonObject, old: JsonObject): Problems {
  const field = "spec.activeDeadlineSeconds";
  const seconds = spec["activeDeadlineSeconds"];
  const previous = old["activeDeadlineSeconds"];
  if (typeof previous !== "number") return;
  if (typeof seconds !== "number") {
    yield invalidValue(field, null, "must not update from a positive integer to nil value");
  } else if (seconds > previous) {
    yield invalidValue(field, seconds, "must be less than or equal to previous value");
  }
}

function* checkTolerations(spec: JsonObject, old: JsonObject): Problems {
  const identify = (one: Json): string => canonicalJson(omit(objectAt(one), "tolerationSeconds"));
  const kept = new Set(listAt(spec, "tolerations").map(identify));
  if (listAt(old, "tolerations").every((one) => kept.has(identify(one)))) return;
  const detail = "existing toleration can not be modified except its tolerationSeconds";
  yield forbiddenField("spec.tolerations", detail);
}

function* checkGates(spec: JsonObject, old: JsonObject): Problems {
  const existing = new Set(listAt(old, "schedulingGates").map((gate) => textAt(gate, "name")));
  for (const [index, gate] of listAt(spec, "schedulingGates").entries()) {
    const name = textAt(gate, "name");
    if (existing.has(name)) continue;
    const detail = `only deletion is allowed, but found new scheduling gate '${name ?? ""}'`;
    yield forbiddenField(`spec.schedulingGates[${index}].name`, detail);
  }
}

function* checkNodeSelector(spec: JsonObject, old: JsonObject): Problems {
  const selector = objectAt(spec, "nodeSelector");
  const previous = Object.entries(objectAt(old, "nodeSelector"));
  if (previous.every(([key, value]) => at(selector, key) === value)) return;
  const detail = "only additions to spec.nodeSelector are allowed (no mutations or deletions)";
  yield invalidValue("spec.nodeSelector", selector, detail);
}

function* checkOtherFields(
  spec: JsonObject,
  old: JsonObject,
  subresource: string | undefined,
): Problems {
  const mutable = ["activeDeadlineSeconds", "schedulingGates", "tolerations"];
  const mutableInContainers = ["image"];
  if (isGated(old)) mutable.push("nodeSelector");
  if (subresource === "ephemeralcontainers") mutable.push("ephemeralContainers");
  if (subresource === "resize") {
    mutable.push("resources");
    mutableInContainers.push("resources", "resizePolicy");
  }
  const fixedPart = (one: JsonObject): Json => {
    const containers = (field: string): Json =>
      listAt(one, field).map((container) =>
        isObject(container) ? omit(container, ...mutableInContainers) : container,
      );
    const affinity = objectAt(one, "affinity");
    return {
      ...omit(one, ...mutable),
      affinity: isGated(old) ? omit(affinity, "nodeAffinity") : affinity,
      containers: containers("containers"),
      initContainers: containers("initContainers"),
    };
  };
  if (isSame(fixedPart(spec), fixedPart(old))) return;
  const detail =
    "pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)";
  yield forbiddenField("spec", detail);
}
