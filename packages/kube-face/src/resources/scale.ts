/**
 * The `scale` subresource, which shows a workload's replica count in the same form for every kind.
 */

import type { Kind } from "../kinds/kind.ts";
import { type Json, type JsonObject, withMetadata } from "../values/json.ts";
import { at, numberAt, objectAt, textAt } from "../values/read.ts";
import { labelsText, selectorText } from "../tables/column.ts";

/** The path of the replica count. A CustomResourceDefinition declares its own. */
function pathOf(kind: Kind, field: "specReplicasPath" | "statusReplicasPath"): readonly string[] {
  const declared = textAt(kind.custom, "subresources", "scale", field);
  if (declared !== undefined) return declared.split(".").slice(1);
  return field === "specReplicasPath" ? ["spec", "replicas"] : ["status", "replicas"];
}

export function replicasPathOf(kind: Kind): readonly string[] {
  return pathOf(kind, "specReplicasPath");
}

function selectorOf(kind: Kind, object: JsonObject): string | undefined {
  if (kind.custom !== undefined) {
    const path = textAt(kind.custom, "subresources", "scale", "labelSelectorPath");
    return path === undefined ? undefined : textAt(object, ...path.split(".").slice(1));
  }
  const selector = at(object, "spec", "selector");
  const text =
    kind.kind === "ReplicationController" ? labelsText(selector) : selectorText(selector);
  return text === "<none>" ? undefined : text;
}

/** Converts an applied Scale into the equivalent apply configuration for its object. */
export function scaleAsConfiguration(kind: Kind, scale: JsonObject): JsonObject {
  const configuration = { metadata: objectAt(scale, "metadata") };
  const replicas = at(scale, "spec", "replicas");
  if (replicas === undefined) return configuration;
  return put(configuration, replicasPathOf(kind), replicas);
}

export function scaleOf(kind: Kind, object: JsonObject): JsonObject {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = objectAt(object, "metadata");
  const replicas = numberAt(object, ...replicasPathOf(kind));
  const selector = selectorOf(kind, object);
  return {
    kind: "Scale",
    apiVersion: "autoscaling/v1",
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    spec: replicas === 0 ? {} : { replicas },
    status: {
      replicas: numberAt(object, ...pathOf(kind, "statusReplicasPath")),
      ...(selector === undefined ? {} : { selector }),
    },
  };
}

/** Returns the object with the replica count of the Scale. */
export function withScale(kind: Kind, object: JsonObject, scale: JsonObject): JsonObject {
  const replicas = numberAt(scale, "spec", "replicas");
  // The Scale's resourceVersion and uid are preconditions for the object.
  const preconditions = {
    resourceVersion: at(scale, "metadata", "resourceVersion") ?? "",
    uid: textAt(scale, "metadata", "uid") ?? at(object, "metadata", "uid"),
  };
  return put(withMetadata(object, preconditions), replicasPathOf(kind), replicas);
}

function put(object: JsonObject, [step = "", ...rest]: readonly string[], value: Json): JsonObject {
  const next = rest.length === 0 ? value : put(objectAt(object, step), rest, value);
  return { ...object, [step]: next };
}
