/** Decides what a Pod's spec requires of the units that are on the host. */

import { isDeepStrictEqual } from "node:util";
import { BackendError, readJson } from "@engenho/sdk";
import type { WrittenUnit } from "../unit-files.ts";
import { descriptionOf, type Pod } from "./pod.ts";
import type { Container } from "./spec/container.ts";
import { type PodSpec, readPodSpec } from "./spec/pod-spec.ts";

export type SpecChange =
  | { readonly type: "none" }
  | { readonly type: "images"; readonly containers: readonly Container[] }
  | { readonly type: "other" };

/**
 * Compares meanings and not texts, because a client that changes a label may also reorder the spec
 * or fill in its defaults.
 *
 * @param installed The spec that the host runs, in JSON, if it was recorded.
 */
export function specChange(
  pod: Pod,
  installed: string | undefined,
  sandbox: WrittenUnit | undefined,
): SpecChange {
  if (installed === undefined) {
    const isForThisSpec =
      sandbox === undefined ||
      sandbox.revision === pod.revision ||
      sandbox.text.includes(`Description=${descriptionOf(pod)}\n`);
    return { type: isForThisSpec ? "none" : "other" };
  }
  if (installed === Buffer.from(pod.specJson).toString()) return { type: "none" };
  const before = readInstalled(pod, installed);
  if (before === undefined || !isDeepStrictEqual(withoutImages(before), withoutImages(pod.spec)))
    return { type: "other" };
  const containers = pod.spec.containers.filter(
    ({ image }, index) => image !== before.containers[index]?.image,
  );
  return containers.length === 0 ? { type: "none" } : { type: "images", containers };
}

function readInstalled({ context }: Pod, json: string): PodSpec | undefined {
  try {
    const manifest = new Map([["spec", readJson(Buffer.from(json))]]);
    return readPodSpec(manifest, { hostname: context.hostname, runtime: context.runtime.name })
      .spec;
  } catch (error) {
    if (BackendError.is(error)) return undefined;
    throw error;
  }
}

/** The pull policy only matters at the next start, and its default depends on the image. */
function withoutImages(spec: PodSpec): object {
  return {
    ...spec,
    containers: spec.containers.map((each) => ({ ...each, image: "", pullPolicy: "" })),
  };
}
