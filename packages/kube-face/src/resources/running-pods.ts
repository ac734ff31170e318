/** What a write means for a Pod that the store runs itself. */

import type { CachedObject } from "../cache/cached-object.ts";
import { isBuiltIn } from "../kinds/kind.ts";
import type { InvalidField } from "../http/api-error.ts";
import { checkPodUpdate } from "../validation/pod-update.ts";
import { forbiddenField } from "../validation/problems.ts";
import { isSame, type Json, type JsonObject, omit } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";
import type { ObjectStore } from "./object-store.ts";
import { commandManager, type WriteRequest } from "./write-request.ts";

/**
 * `engenho apply` also undoes what an administrator did to a Pod's units, which the store does when
 * it is given the bytes that it has. A controller's write must not. Returns warnings.
 *
 * @throws BackendError
 */
export async function repairIfApplied(
  store: ObjectStore,
  { kind, manager, isDryRun }: WriteRequest,
  { ref, revision, management }: CachedObject,
): Promise<readonly string[]> {
  if (management !== "status" || manager !== commandManager || isDryRun === true) return [];
  const format = store.cheapestFormatOf(kind);
  const { body } = await store.backend.get(ref, format);
  const options = store.preconditionsOf(kind).includes("replace") ? { ifRevision: revision } : {};
  return (await store.backend.apply(format, body, options)).warnings ?? [];
}

/**
 * The store replaces a Pod for a change that a cluster would refuse, and for a new image once it
 * has finished. Only `engenho apply` may ask for that if it would lose data or repeat work.
 */
export function checkReplacement(
  { kind, manager }: WriteRequest,
  pod: JsonObject,
  before: JsonObject,
): readonly InvalidField[] {
  if (!isBuiltIn(kind, "Pod") || manager === commandManager) return [];
  const loss = lossOfReplacement(before);
  if (loss === undefined) return [];
  const hasNewImage = isFinalPhase(before) && !isSame(imagesOf(pod), imagesOf(before));
  // Without a subresource, because the store cannot resize a Pod in place either.
  if (!hasNewImage && checkPodUpdate(pod, before, undefined).length === 0) return [];
  const detail = `this change would replace the Pod, and ${loss}: to do that, use kubectl replace --force`;
  return [forbiddenField("spec", detail)];
}

function lossOfReplacement(pod: JsonObject): string | undefined {
  if (isFinalPhase(pod)) return "repeat its work";
  if (at(pod, "status", "startTime") === undefined) return undefined;
  if (textAt(pod, "spec", "restartPolicy") !== "Always") return "repeat its work";
  // A volume without a source is an empty directory too.
  const isEmptyDir = (volume: Json): boolean =>
    Object.keys(omit(objectAt(volume), "name", "emptyDir")).length === 0;
  return listAt(pod, "spec", "volumes").some(isEmptyDir) ? "empty its emptyDir" : undefined;
}

export function isFinalPhase(pod: JsonObject): boolean {
  const phase = textAt(pod, "status", "phase");
  return phase === "Succeeded" || phase === "Failed";
}

function imagesOf(pod: JsonObject): Json {
  const containers = ["initContainers", "containers"].flatMap((list) => listAt(pod, "spec", list));
  return containers.map((container) => textAt(container, "image") ?? "");
}
