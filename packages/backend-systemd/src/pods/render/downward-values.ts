/** The values of the downward API. */

import { createHash } from "node:crypto";
import { availableParallelism, totalmem } from "node:os";
import { DecimalNumber, type ManifestValue } from "@engenho/sdk";
import { mappingOf, type Pod } from "../pod.ts";
import type { DownwardReference } from "../spec/downward-api.ts";
import { hostIp, podIp } from "./shell.ts";

/** @param ownContainer The container that has the variable. */
export function downwardValue(
  pod: Pod,
  reference: DownwardReference,
  ownContainer?: string,
): string {
  if ("fieldPath" in reference) return fieldValue(pod, reference.fieldPath);
  const { group, resource, divisor } = reference;
  const name = reference.container ?? ownContainer;
  const amount = pod.spec.containers.find((each) => each.name === name)?.resources[group][resource];
  // As in Kubernetes, a container without a limit sees the host's capacity.
  const capacity = resource === "cpu" ? availableParallelism() : totalmem();
  const quotient = (amount ?? (group === "limits" ? capacity : 0)) / divisor;
  return String(Math.ceil(Number(quotient.toPrecision(15))));
}

function fieldValue(pod: Pod, path: string): string {
  const [, field, key] = /^metadata\.(labels|annotations)(?:\['(.+)'\])?$/s.exec(path) ?? [];
  if (field !== undefined) {
    const entries = mappingOf(pod.metadata.get(field));
    if (key !== undefined) return textOf(entries.get(key));
    const lines = [...entries.keys()]
      .toSorted()
      .map((each) => `${each}=${JSON.stringify(textOf(entries.get(each)))}`);
    return lines.join("\n");
  }
  if (path.startsWith("status.")) return path.startsWith("status.podIP") ? podIp : hostIp;
  if (path === "metadata.uid") return textOf(pod.metadata.get("uid")) || derivedUid(pod);
  if (path === "metadata.name") return pod.ref.name;
  if (path === "metadata.namespace") return pod.ref.namespace ?? "";
  return path === "spec.nodeName" ? pod.context.hostname : pod.spec.serviceAccount;
}

/** A variable cannot contain NUL. */
function textOf(value: ManifestValue | undefined): string {
  if (value instanceof DecimalNumber) return value.text;
  if (typeof value === "boolean") return String(value);
  return typeof value === "string" ? value.replaceAll("\0", "") : "";
}

/** A stable uid for a Pod that was written to the store without one. */
function derivedUid({ name }: Pod): string {
  const digits = createHash("sha256").update(name).digest("hex");
  return digits.replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, "$1-$2-8$3-8$4-$5");
}
