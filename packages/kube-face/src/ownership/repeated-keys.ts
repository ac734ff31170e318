/** Refuses an applied configuration in which two items of a list have the same key. */

import { ApiError } from "../http/api-error.ts";
import { apiVersionOf, type Kind } from "../kinds/kind.ts";
import type { Json, JsonObject } from "../values/json.ts";
import { textAt } from "../values/read.ts";
import { childOf, emptySet, type FieldSet, stepText } from "./field-set.ts";
import { partsOf, type Shape, shapeOf } from "./shape.ts";

/**
 * @param owned What the manager has applied before. Earlier releases accepted repeated keys, so it
 *   may go on applying those that the live object has.
 * @throws ApiError
 */
export function checkRepeatedKeys(
  kind: Kind,
  configuration: JsonObject,
  live: JsonObject | undefined,
  owned: FieldSet = emptySet,
): void {
  const repeats = repeatsIn(configuration, shapeOf(kind));
  if (repeats.length === 0) return;
  const existing = new Set(repeatsIn(live, shapeOf(kind)).map(describe));
  const problems = repeats
    .filter((steps) => !existing.has(describe(steps)) || !steps.reduce(childOf, owned).isMember)
    .map(describe);
  if (problems.length === 0) return;
  const metadata = (field: string): string => textAt(configuration, "metadata", field) ?? "";
  const type = `${kind.group === "" ? "/" : ""}${apiVersionOf(kind)}, Kind=${kind.kind}`;
  const detail = problems.length === 1 ? problems.join("") : ["errors:", ...problems].join("\n  ");
  // kube-apiserver reports this as an internal error, and clients match its text.
  const message = `failed to create typed patch object (${metadata("namespace")}/${metadata("name")}; ${type}): ${detail}`;
  throw new ApiError(500, "", message);
}

/** The steps that lead to each repeated key. */
function repeatsIn(value: Json | undefined, shape: Shape): readonly (readonly string[])[] {
  const repeats: (readonly string[])[] = [];
  for (const [step, part] of partsOf(value, shape) ?? []) {
    if (part.isRepeated === true) repeats.push([step]);
    else if (typeof part.value === "object")
      for (const rest of repeatsIn(part.value, part.shape)) repeats.push([step, ...rest]);
  }
  return repeats;
}

function describe(steps: readonly string[]): string {
  const texts = steps.map(stepText);
  return `${texts.slice(0, -1).join("")}: duplicate entries for key ${texts.at(-1)}`;
}
