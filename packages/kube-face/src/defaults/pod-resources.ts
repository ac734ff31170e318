/** The resources of a whole Pod, which default to those of its containers, and its QoS class. */

import type { Json, JsonObject } from "../values/json.ts";
import { amountOf, canonicalQuantity, roundedToMillis } from "../values/quantity.ts";
import { at, listAt, objectAt } from "../values/read.ts";

const names = ["cpu", "memory"];

function containersOf(spec: JsonObject): readonly Json[] {
  return [...listAt(spec, "containers"), ...listAt(spec, "initContainers")];
}

function hasOwnResources(spec: JsonObject): boolean {
  return ["limits", "requests"].some((part) => at(spec, "resources", part) !== undefined);
}

/** Completes the Pod's own requests and limits, if it has any. */
export function withPodResources(spec: JsonObject): JsonObject {
  if (!hasOwnResources(spec)) return spec;
  const limits = { ...objectAt(spec, "resources", "limits") };
  const requests = { ...objectAt(spec, "resources", "requests") };
  for (const name of names) {
    const request = requests[name] ?? totalOf(spec, "requests", name) ?? limits[name];
    if (request === undefined) continue;
    requests[name] = request;
    const isLimited = containersOf(spec).every((one) => at(one, "resources", "limits", name));
    const total = isLimited ? totalOf(spec, "limits", name) : undefined;
    if (total !== undefined) limits[name] ??= amountOf(total) < amountOf(request) ? request : total;
  }
  const parts = Object.entries({ limits, requests }).filter(
    ([, one]) => Object.keys(one).length > 0,
  );
  return { ...spec, resources: { ...objectAt(spec, "resources"), ...Object.fromEntries(parts) } };
}

/** The most that the containers need at one time. Undefined if none of them names the resource. */
function totalOf(spec: JsonObject, part: "limits" | "requests", name: string): Json | undefined {
  const quantityOf = (container: Json): Json | undefined => at(container, "resources", part, name);
  const first = containersOf(spec).map(quantityOf).find(Boolean);
  if (first === undefined) return undefined;
  const amount = (container: Json): number => amountOf(quantityOf(container) ?? 0);
  let running = 0;
  let peak = 0;
  for (const container of listAt(spec, "initContainers")) {
    peak = Math.max(peak, running + amount(container));
    const isSidecar = at(container, "restartPolicy") === "Always";
    if (isSidecar) running += amount(container);
  }
  for (const container of listAt(spec, "containers")) running += amount(container);
  const total = Number(Math.max(peak, running).toPrecision(14));
  const isBinary = typeof first === "string" && first.endsWith("i");
  return roundedToMillis(canonicalQuantity(isBinary ? `${total / 1_024}Ki` : total));
}

/** @param spec With its default requests. */
export function qualityOfService(spec: JsonObject): string {
  const users = hasOwnResources(spec) ? [spec] : containersOf(spec);
  const isSet = (part: string): boolean =>
    users.some((one) => names.some((name) => at(one, "resources", part, name) !== undefined));
  if (!isSet("requests") && !isSet("limits")) return "BestEffort";
  const isGuaranteed = users.every((one) =>
    names.every((name) => {
      const limit = at(one, "resources", "limits", name);
      return limit !== undefined && limit === at(one, "resources", "requests", name);
    }),
  );
  return isGuaranteed ? "Guaranteed" : "Burstable";
}
