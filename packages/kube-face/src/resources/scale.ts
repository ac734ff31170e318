/** The part `scale` of a workload: how many replicas there should be, in the same form for each kind. */

import type { Kind } from "../kinds/kind.ts";
import type { Json, JsonObject } from "../values/json.ts";
import { at, numberAt, objectAt, textAt } from "../values/read.ts";
import { selectorText } from "../tables/column.ts";

/** Where a kind keeps it: a definition says so for its own. */
function pathOf(kind: Kind, field: "specReplicasPath" | "statusReplicasPath"): readonly string[] {
  const declared = textAt(kind.custom, "subresources", "scale", field);
  if (declared !== undefined) return declared.split(".").slice(1);
  return field === "specReplicasPath" ? ["spec", "replicas"] : ["status", "replicas"];
}

export function scaleOf(kind: Kind, object: JsonObject): JsonObject {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = objectAt(object, "metadata");
  const replicas = numberAt(object, ...pathOf(kind, "specReplicasPath"));
  const selector = selectorText(at(object, "spec", "selector"));
  return {
    kind: "Scale",
    apiVersion: "autoscaling/v1",
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    spec: replicas === 0 ? {} : { replicas },
    status: {
      replicas: numberAt(object, ...pathOf(kind, "statusReplicasPath")),
      ...(selector === "<none>" ? {} : { selector }),
    },
  };
}

/** The object with the replicas that the scale wants. */
export function withScale(kind: Kind, object: JsonObject, scale: JsonObject): JsonObject {
  const replicas = numberAt(scale, "spec", "replicas");
  // Its resourceVersion is a precondition, as an object's is.
  const version = at(scale, "metadata", "resourceVersion") ?? "";
  return put(
    put(object, ["metadata", "resourceVersion"], version),
    pathOf(kind, "specReplicasPath"),
    replicas,
  );
}

function put(object: JsonObject, [step = "", ...rest]: readonly string[], value: Json): JsonObject {
  const next = rest.length === 0 ? value : put(objectAt(object, step), rest, value);
  return { ...object, [step]: next };
}
