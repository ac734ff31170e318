/**
 * The default of a blank field makes a cluster refuse some later updates. Earlier releases gave
 * such a field no default, so those updates stay possible here.
 */

import type { Kind } from "../kinds/kind.ts";
import { isSame, type Json, type JsonObject, omit } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";

/** @param desired The client's edit of `shown`, which is `stored` with its defaults. */
export function withoutBlankConflicts(
  kind: Kind,
  desired: JsonObject,
  shown: JsonObject,
  stored: JsonObject,
): JsonObject {
  const edit = (field: string, change: typeof withoutDerivedSettings): JsonObject => {
    const value = at(desired, "spec", field);
    if (value === undefined || value === null) return {};
    return { [field]: change(value, at(shown, "spec", field), at(stored, "spec", field)) };
  };
  const withSpec = (fields: JsonObject): JsonObject => ({
    ...desired,
    spec: { ...objectAt(desired, "spec"), ...fields },
  });
  if (kind.kind === "Deployment") return withSpec(edit("strategy", withoutDerivedSettings));
  if (kind.kind === "StatefulSet") return withSpec(edit("updateStrategy", withoutDerivedSettings));
  if (kind.kind !== "Pod") return desired;
  return withSpec({
    ...edit("containers", withShownPolicies),
    ...edit("initContainers", withShownPolicies),
  });
}

/** The `rollingUpdate` that a blank type has brought would forbid every other type. */
function withoutDerivedSettings(
  strategy: Json,
  shown: Json | undefined,
  stored: Json | undefined,
): Json {
  const wasBlank = stored === null || at(stored, "type") === null || at(stored, "type") === "";
  const isDerived =
    at(stored, "rollingUpdate") === undefined &&
    isSame(at(strategy, "rollingUpdate"), at(shown, "rollingUpdate"));
  const isRolling = (textAt(strategy, "type") ?? "RollingUpdate") === "RollingUpdate";
  return wasBlank && isDerived && !isRolling ? omit(objectAt(strategy), "rollingUpdate") : strategy;
}

/** A Pod's pull policy is immutable, so a blank one must not follow the tag of a new image. */
function withShownPolicies(containers: Json, shown: Json | undefined): Json {
  return listAt(containers).map((container, index) => {
    if (at(container, "imagePullPolicy") !== "") return container;
    const imagePullPolicy = textAt(listAt(shown)[index], "imagePullPolicy") ?? "";
    return { ...objectAt(container), imagePullPolicy };
  });
}
