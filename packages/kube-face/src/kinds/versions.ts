/** Converts the built-in kinds that are served in two API versions. */

import { isObject, type Json, type JsonObject, omit } from "../values/json.ts";
import { at, listAt, objectAt } from "../values/read.ts";
import { apiVersionOf, type Kind } from "./kind.ts";

interface Conversion {
  /** The version that is stored. */
  readonly stored: string;
  /** @param before The stored object, which may have fields that the other version lacks. */
  readonly toStored: (object: JsonObject, before: JsonObject | undefined) => JsonObject;
  readonly fromStored: (object: JsonObject) => JsonObject;
}

/** Event fields in core/v1, and their names in `events.k8s.io/v1`. */
const eventNames = {
  involvedObject: "regarding",
  message: "note",
  source: "deprecatedSource",
  firstTimestamp: "deprecatedFirstTimestamp",
  lastTimestamp: "deprecatedLastTimestamp",
  count: "deprecatedCount",
  reportingComponent: "reportingController",
};

function renamed(object: JsonObject, names: ReadonlyMap<string, string>): JsonObject {
  const entries = Object.entries(object).map(([name, value]) => [names.get(name) ?? name, value]);
  return Object.fromEntries(entries);
}

const newEventNames = new Map(Object.entries(eventNames));
const oldEventNames = new Map(Object.entries(eventNames).map(([old, name]) => [name, old]));

const conversions: Readonly<Record<string, Conversion>> = {
  "autoscaling/v1/HorizontalPodAutoscaler": {
    stored: "autoscaling/v2",
    toStored: withMetrics,
    fromStored: withPercentage,
  },
  "events.k8s.io/v1/Event": {
    stored: "v1",
    toStored: (event) => renamed(event, oldEventNames),
    fromStored: (event) => renamed(event, newEventNames),
  },
};

function conversionOf(kind: Kind): Conversion | undefined {
  return conversions[`${apiVersionOf(kind)}/${kind.kind}`];
}

/** Converts an object from the version of `kind` to the storage version. */
export function toStoredVersion(kind: Kind, object: JsonObject, before?: JsonObject): JsonObject {
  const conversion = conversionOf(kind);
  if (conversion === undefined) return object;
  return { ...conversion.toStored(object, before), apiVersion: conversion.stored };
}

/** Converts a stored object to the version of `kind`. */
export function toServedVersion(kind: Kind, object: JsonObject): JsonObject {
  return conversionOf(kind)?.fromStored(object) ?? object;
}

const percentage = "targetCPUUtilizationPercentage";
const defaultUtilization = 80;

/**
 * autoscaling/v1 can express only the CPU metric. Other metrics and `behavior` are kept from the
 * stored object.
 */
function withMetrics(autoscaler: JsonObject, before: JsonObject | undefined): JsonObject {
  const spec = objectAt(autoscaler, "spec");
  // A status update carries the stored spec, which is already in v2.
  if (spec["metrics"] !== undefined) return autoscaler;
  // A client that sends back the default which it was shown changes nothing.
  const hadNoMetrics = before !== undefined && listAt(before, "spec", "metrics").length === 0;
  const isShownDefault = hadNoMetrics && spec[percentage] === defaultUtilization;
  const averageUtilization = isShownDefault ? undefined : spec[percentage];
  const target = { type: "Utilization", averageUtilization };
  const cpu = { type: "Resource", resource: { name: "cpu", target } };
  const others = listAt(before, "spec", "metrics").filter((one) => utilization(one) === undefined);
  const metrics = averageUtilization === undefined ? others : [cpu, ...others];
  const { behavior } = objectAt(before, "spec");
  return {
    ...autoscaler,
    spec: {
      ...omit(spec, percentage),
      ...(metrics.length === 0 ? {} : { metrics }),
      ...(behavior === undefined ? {} : { behavior }),
    },
  };
}

function utilization(metric: Json): Json | undefined {
  const isCpu = at(metric, "resource", "name") === "cpu";
  return isCpu ? at(metric, "resource", "target", "averageUtilization") : undefined;
}

function withPercentage(autoscaler: JsonObject): JsonObject {
  const spec = objectAt(autoscaler, "spec");
  const metrics = listAt(spec, "metrics");
  const wanted =
    metrics.length === 0
      ? (spec[percentage] ?? defaultUtilization)
      : metrics.filter(isObject).map(utilization).find(Boolean);
  const rest = omit(spec, "metrics", "behavior");
  return {
    ...autoscaler,
    spec: wanted === undefined ? rest : { ...rest, [percentage]: wanted },
  };
}
