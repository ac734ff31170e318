/** A stored Pod, and the names that it has on the host. */

import { createHash } from "node:crypto";
import { DecimalNumber, type ManifestValue, type ResourceRef, writeJson } from "@engenho/sdk";
import { finishedBeforeExport } from "@engenho/sdk/internal";
import { type Mapping, manifestOf, refuse } from "../manifest.ts";
import type { RecordedEntry } from "../records.ts";
import type { Runtime } from "./runtime.ts";
import type { Container } from "./spec/container.ts";
import { type PodSpec, readPodSpec } from "./spec/pod-spec.ts";

/** Contains one directory for each Pod. */
export const dataDirectory = "/var/lib/engenho/pods";

/** A file name has 255 bytes, and a unit's temporary file has a prefix. */
const maxUnitName = 245;

/** The settings of the store that has the Pod. */
export interface PodContext {
  readonly hostname: string;
  readonly runtime: Runtime;
  /** The prefix of all unit names of the store. */
  readonly prefix: string;
}

export type FinalPhase = "Succeeded" | "Failed";

export interface Pod {
  readonly ref: ResourceRef;
  readonly revision: string;
  /** Whether this revision comes from a snapshot. */
  readonly isRestored: boolean;
  /** How it had ended, if `engenho apply` created it from the export of a finished Pod. */
  readonly exportedPhase: FinalPhase | undefined;
  readonly context: PodContext;
  /** Its name in the container runtime, and the start of its units' names: `shop_web`. */
  readonly name: string;
  /** Its directory, as the container runtime sees it. */
  readonly directory: string;
  readonly metadata: Mapping;
  readonly spec: PodSpec;
  /** The spec as written, in JSON. */
  readonly specJson: Uint8Array;
  readonly warnings: readonly string[];
}

/** @throws BackendError `invalid_manifest` if the Pod cannot be run as written. */
export function readPod(entry: RecordedEntry, context: PodContext): Pod {
  const manifest = manifestOf(entry);
  const name = hostNameOf(entry.ref, context.prefix);
  const pod: Pod = {
    ref: entry.ref,
    revision: entry.revision,
    isRestored: entry.isRestored === true,
    exportedPhase: exportedPhaseOf(manifest),
    context,
    name,
    directory: `${dataDirectory}/${sandboxUnitName(name)}`,
    metadata: mappingOf(manifest.get("metadata")),
    specJson: writeJson(manifest.get("spec") ?? null),
    ...readPodSpec(manifest, { hostname: context.hostname, runtime: context.runtime.name }),
  };
  const longest = (container: Container): string =>
    container.probes.length > 0 ? probeUnitName(pod, container) : containerUnitName(pod, container);
  if (pod.spec.containers.some((container) => longest(container).length > maxUnitName))
    refuse(
      "metadata.name",
      "is too long for a unit name, together with the namespace and a container's name",
    );
  return pod;
}

/** A new spec raises the generation, and is new work. */
function exportedPhaseOf(manifest: Mapping): FinalPhase | undefined {
  const status = mappingOf(manifest.get("status"));
  if (status.get("reason") !== finishedBeforeExport) return undefined;
  const textOf = (value: ManifestValue | undefined): string | undefined =>
    value instanceof DecimalNumber ? value.text : undefined;
  const generation = mappingOf(manifest.get("metadata")).get("generation");
  if (textOf(status.get("observedGeneration")) !== textOf(generation)) return undefined;
  return status.get("phase") === "Succeeded" ? "Succeeded" : "Failed";
}

/** The separator is an underscore, which Kubernetes names cannot contain. */
export function hostNameOf({ namespace, name }: ResourceRef, prefix: string): string {
  return `${prefix}${namespace}_${name}`;
}

/** The name of the Pod that a unit belongs to. */
export function podNameOfUnit(unit: string, prefix: string): string {
  const [namespace, pod] = unit.slice(prefix.length, -".service".length).split("_");
  return `${prefix}${namespace}_${pod}`;
}

export function sandboxUnitName(podName: string): string {
  return `${podName}.service`;
}

export function containerUnitName(pod: Pod, container: Container): string {
  return `${pod.name}_${container.name}.service`;
}

export function probeUnitName(pod: Pod, container: Container): string {
  return `${pod.name}_${container.name}_probes.service`;
}

/**
 * The description of the sandbox's unit. Its hash identifies the spec that the units were first
 * written for.
 */
export function descriptionOf({ ref, specJson }: Pod): string {
  const hash = createHash("sha256").update(specJson).digest("hex");
  return `Pod ${ref.namespace}/${ref.name} ${hash.slice(0, 16)}`;
}

/** Whether a delete has been requested, and finalizers keep the manifest in the store. */
export function isMarkedForDeletion(pod: Pod): boolean {
  return typeof pod.metadata.get("deletionTimestamp") === "string";
}

/**
 * A snapshot has no status of a Pod. But the Job controller removes its finalizer once it has
 * counted the Pod's end.
 */
export function wasCountedByJob({ metadata, spec }: Pod): boolean {
  const itemsOf = (field: string): readonly ManifestValue[] => {
    const value = metadata.get(field);
    return Array.isArray(value) ? value : [];
  };
  const isJob = (owner: Mapping): boolean =>
    owner.get("apiVersion") === "batch/v1" &&
    owner.get("kind") === "Job" &&
    owner.get("controller") === true;
  return (
    spec.restartPolicy !== "Always" &&
    itemsOf("ownerReferences").map(mappingOf).some(isJob) &&
    !itemsOf("finalizers").includes("batch.kubernetes.io/job-tracking")
  );
}

/**
 * Returns an empty mapping for anything else. Metadata is the store's concern, and is not validated
 * here.
 */
export function mappingOf(value: ManifestValue | undefined): Mapping {
  return value instanceof Map ? (value as Mapping) : new Map();
}
