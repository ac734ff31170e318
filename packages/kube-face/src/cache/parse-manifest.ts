/** Parses the manifests that a cache gets from its store, and remembers their sizes. */

import type { Resource } from "@engenho/sdk";
import { fromV1beta1 } from "../kinds/v1beta1-definition.ts";
import { isObject, type JsonObject, parseJson } from "../values/json.ts";
import type { CachedObject } from "./cached-object.ts";

const decoder = new TextDecoder();
const sizes = new WeakMap<JsonObject, number>();

/** Returns undefined for a resource that is not a JSON object, such as a Nomad job in HCL. */
export function parseManifest({ format, body }: Resource): JsonObject | undefined {
  const parsed = format === "json" ? parseObject(body) : undefined;
  if (parsed === undefined) return undefined;
  const stored = fromV1beta1(parsed);
  sizes.set(stored, body.length);
  return stored;
}

/** The size of an object's manifest in the store, or 0 if it is only made up. */
export function manifestBytes({ stored }: CachedObject): number {
  return sizes.get(stored) ?? 0;
}

/** A watch delivers the stored bytes, which may be damaged. */
function parseObject(body: Uint8Array): JsonObject | undefined {
  try {
    const parsed = parseJson(decoder.decode(body));
    return isObject(parsed) ? parsed : undefined;
  } catch {
    return undefined;
  }
}
