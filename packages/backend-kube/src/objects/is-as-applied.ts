/** Whether an object has every field as it was applied, or others have changed one. */

import { DecimalNumber, type ManifestValue } from "@engenho/sdk";
import type { Mapping } from "./applied-manifest.ts";
import type { KubeObject } from "./kube-object.ts";
import { fieldManager } from "./marks.ts";

/** `fieldsV1`: `f:` names a field, `k:` an item by its keys, `v:` one by its value; an empty one is a whole value. */
type Fields = Readonly<Record<string, unknown>>;

/** Of the metadata, what identifies the object and no client owns. */
const identity = new Set(["name", "namespace"]);

/**
 * The server notes who has set each field last: what others change, add to a value of ours or remove is no longer ours. A
 * webhook that changes an apply on its way is not noted, hence values are compared too.
 */
export function isAsApplied(manifest: Mapping, object: KubeObject): boolean {
  const ours = object.metadata.managedFields?.find(
    ({ manager, operation, subresource = "" }) =>
      manager === fieldManager && operation === "Apply" && subresource === "",
  );
  if (ours?.fieldsV1 === undefined) return false;
  for (const [key, value] of manifest) {
    if (key === "apiVersion" || key === "kind") continue;
    const applied = key === "metadata" ? withoutIdentity(value as Mapping) : value;
    if (!hasField(ours.fieldsV1, key, applied, object[key])) return false;
  }
  return true;
}

function withoutIdentity(metadata: Mapping): Mapping {
  return new Map([...metadata].filter(([key]) => !identity.has(key)));
}

function hasField(fields: Fields, key: string, applied: ManifestValue, live: unknown): boolean {
  if (isNothing(applied) && isNothing(live)) return true;
  const owned = fields[`f:${key}`] as Fields | undefined;
  return owned !== undefined && has(owned, applied, live);
}

function has(fields: Fields, applied: ManifestValue, live: unknown): boolean {
  if (!(applied instanceof Map) && !Array.isArray(applied)) return isKept(applied, live);
  if (Object.keys(fields).every((key) => key === ".")) return true;
  if (applied instanceof Map) {
    const object = (live ?? {}) as Readonly<Record<string, unknown>>;
    return [...(applied as Mapping)].every(([key, value]) =>
      hasField(fields, key, value, object[key]),
    );
  }
  return applied.every((item) => hasItem(fields, item, live as readonly unknown[]));
}

/** An item of a list that is merged by keys, or of a set of values. */
function hasItem(fields: Fields, item: ManifestValue, live: readonly unknown[]): boolean {
  return Object.entries(fields).some(([name, owned]) => {
    if (name === ".") return false;
    const keys = JSON.parse(name.slice(2)) as unknown;
    if (name.startsWith("v:")) return isSame(item, keys);
    if (!(item instanceof Map)) return false;
    const wanted = Object.entries(keys as Readonly<Record<string, unknown>>);
    // What the item leaves out has the default that stands there.
    const isIt = wanted.every(([key, value]) => !item.has(key) || isSame(item.get(key), value));
    if (!isIt) return false;
    const found = live?.find((each) =>
      wanted.every(([key, value]) => (each as Readonly<Record<string, unknown>>)[key] === value),
    );
    return has(owned as Fields, item, found);
  });
}

/** What the server does not keep, and so no client owns. */
function isNothing(value: unknown): boolean {
  if (value instanceof Map) return value.size === 0;
  return (
    (value ?? "") === "" || (typeof value === "object" && Object.keys(value ?? {}).length === 0)
  );
}

function isSame(applied: ManifestValue | undefined, live: unknown): boolean {
  return applied instanceof DecimalNumber ? Number(applied.text) === live : applied === live;
}

/** Whether a live scalar may be what the server has made of the applied one. */
function isKept(applied: ManifestValue, live: unknown): boolean {
  const value = applied instanceof DecimalNumber ? Number(applied.text) : applied;
  // Defaults replace "" and 0. Quantities become texts, and another version may lack the field.
  if (value === live || value === "" || value === 0 || typeof value !== typeof live) return true;
  if (typeof value !== "string") return value === null;
  // Quantities and times are written anew, `1000m` as `1`, and base64 without line breaks.
  return /^[-+]?\.?\d/.test(value) || value.replaceAll(/[\r\n]/g, "") === live;
}
