/** An object as the API shows it: what is stored, with defaults and what only a server knows. */

import { createHash } from "node:crypto";
import type { CachedObject } from "../cache/cached-object.ts";
import { withDefaults } from "../defaults/with-defaults.ts";
import { apiVersionOf, type Kind } from "../kinds/kind.ts";
import { toServedVersion } from "../kinds/versions.ts";
import { isList, isObject, isSame, type Json, type JsonObject, omit } from "../values/json.ts";
import { objectAt, textAt } from "../values/read.ts";

/** Objects of a cache do not change, so what is shown of them does not either; by the version that shows them. */
const shown = new WeakMap<CachedObject, { readonly kind: Kind; readonly object: JsonObject }>();

export function shownObject(kind: Kind, cached: CachedObject): JsonObject {
  const known = shown.get(cached);
  if (known?.kind === kind) return known.object;
  const object = show(kind, cached);
  shown.set(cached, { kind, object });
  return object;
}

function show(kind: Kind, { stored, namespace, name, resourceVersion }: CachedObject): JsonObject {
  const { creationTimestamp, ...metadata } = objectAt(stored, "metadata");
  return withDefaults(
    kind,
    toServedVersion(kind, {
      apiVersion: apiVersionOf(kind),
      kind: kind.kind,
      metadata: {
        ...metadata,
        name,
        ...(namespace === undefined ? {} : { namespace }),
        uid: textAt(metadata, "uid") ?? derivedUid(kind, namespace, name),
        ...(metadata["deletionTimestamp"] === undefined || kind.kind === "Namespace"
          ? {}
          : { deletionGracePeriodSeconds: 0 }),
        // A dry run has none.
        ...(resourceVersion === undefined ? {} : { resourceVersion: String(resourceVersion) }),
        ...(typeof creationTimestamp === "string" ? { creationTimestamp } : {}),
      },
      ...omit(stored, "apiVersion", "kind", "metadata"),
    }),
  );
}

/** For what was not made through this API: the same again as long as it has its name. */
function derivedUid(kind: Kind, namespace: string | undefined, name: string): string {
  const text = JSON.stringify([kind.group, kind.kind, namespace ?? "", name]);
  const digits = createHash("sha256").update(text).digest("hex");
  const parts = [digits.slice(0, 8), digits.slice(8, 12), `8${digits.slice(12, 15)}`];
  return [...parts, `8${digits.slice(15, 18)}`, digits.slice(18, 30)].join("-");
}

/**
 * Takes out of a changed object what it has from being shown alone, so that the store keeps what was applied.
 *
 * @param changed What a client made of `shown`.
 */
export function withoutShown(changed: Json, shownValue: Json, stored: Json): Json {
  // What the client has not touched keeps its spelling: `cpu: 0.5` is shown as `500m`.
  if (stored !== null && isSame(changed, shownValue)) return stored;
  if (isObject(changed) && isObject(shownValue)) {
    const known = isObject(stored) ? stored : {};
    const kept = Object.entries(changed).flatMap(([name, value]): [string, Json][] => {
      const before = shownValue[name];
      if (value === undefined) return [];
      if (before === undefined) return [[name, value]];
      const original = known[name];
      if (original === undefined && isSame(value, before)) return [];
      return [[name, withoutShown(value, before, original ?? null)]];
    });
    return Object.fromEntries(kept);
  }
  if (isList(changed) && isList(shownValue) && isList(stored)) {
    return changed.map((item, index) => {
      const place = placeOf(item, index, shownValue);
      return withoutShown(item, shownValue[place] ?? null, stored[place] ?? null);
    });
  }
  return changed;
}

/** Defaults that a server keeps when what they followed from changes. */
const lasting = new Set(["completions", "rollingUpdate"]);
/** Second names of other fields, which they always follow. */
const followers = new Set(["serviceAccount", "clusterIPs"]);

/**
 * Puts back what a client has left as it was, where a default follows from something that the client has changed.
 *
 * @param short What is left of `wanted` without what is only shown.
 * @param shows What `short` shows.
 */
export function withChanged(short: Json, wanted: Json, shows: Json): Json {
  if (isSame(wanted, shows)) return short;
  if (isObject(short) && isObject(wanted) && isObject(shows)) {
    const fields = Object.entries(wanted).flatMap(([name, value]): [string, Json][] => {
      const [kept, other] = [short[name], shows[name]];
      if (value === undefined) return [];
      if (kept !== undefined) return [[name, withChanged(kept, value, other ?? null)]];
      // What does not show any more goes with what was changed, as a node port with the type of its Service.
      const hasGone = other === undefined && !lasting.has(name);
      return hasGone || followers.has(name) || isSame(value, other) ? [] : [[name, value]];
    });
    return Object.fromEntries(fields);
  }
  if (isList(short) && isList(wanted) && isList(shows)) {
    return short.map((item, index) =>
      withChanged(item, wanted[index] ?? null, shows[index] ?? null),
    );
  }
  return short;
}

/** Where an item was before: by its name where items have one. */
function placeOf(item: Json, index: number, list: readonly Json[]): number {
  const name = textAt(item, "name");
  if (name === undefined) return index;
  return list.findIndex((other) => textAt(other, "name") === name);
}
