/**
 * Clients send back the defaults that they were shown. These functions keep them out of the stored
 * manifest.
 */

import { isList, isObject, isSame, type Json, mapValues } from "../values/json.ts";
import { at, textAt } from "../values/read.ts";

/**
 * Removes the fields that were shown but not stored, and that the client did not change.
 *
 * @param desired The client's edit of `shown`.
 */
export function stripDefaults(
  desired: Json,
  shown: Json | undefined,
  stored: Json | undefined,
): Json {
  // An untouched value keeps its stored notation: `cpu: 0.5` is shown as `500m`.
  if (stored !== undefined && stored !== null && isSame(desired, shown)) return stored;
  if (isObject(desired) && isObject(shown)) {
    return mapValues(desired, (value, name) => {
      const shownValue = at(shown, name);
      const storedValue = at(stored, name);
      if (storedValue === undefined && isSame(value, shownValue)) return undefined;
      return stripDefaults(value, shownValue, storedValue);
    });
  }
  if (isList(desired) && isList(shown) && isList(stored)) {
    const inShown = itemFinder(shown);
    const inStored = itemFinder(stored);
    return desired.map((item, index) => {
      const storedItem = inStored(item, index);
      // An item that was only shown, such as a default toleration, cannot be derived again from a
      // part of it.
      if (storedItem === undefined) return item;
      return stripDefaults(item, inShown(item, index), storedItem);
    });
  }
  return desired;
}

/**
 * Finds an item's counterpart in another version of its list: by name if it has one, otherwise by
 * index.
 */
function itemFinder(list: readonly Json[]): (item: Json, index: number) => Json | undefined {
  const byName = Map.groupBy(list, (item) => textAt(item, "name"));
  const occurrences = new Map<string, number>();
  return (item, index) => {
    const name = textAt(item, "name");
    if (name === undefined)
      return textAt(list[index], "name") === undefined ? list[index] : undefined;
    // Names can repeat, as in `env` and `volumeMounts`.
    const occurrence = occurrences.get(name) ?? 0;
    occurrences.set(name, occurrence + 1);
    return byName.get(name)?.[occurrence];
  };
}

/** Defaults that kube-apiserver keeps when the field that they were derived from changes. */
const stickyFields = new Set(["completions", "rollingUpdate"]);
/** Aliases of other fields. They are always derived. */
const aliasFields = new Set(["serviceAccount", "clusterIPs"]);

/**
 * Puts back a stripped default if it would now be derived differently. For example,
 * `imagePullPolicy` must not change just because the image did.
 *
 * @param stripped The result of {@link stripDefaults}.
 * @param redefaulted What clients would see if `stripped` were stored.
 */
export function pinChangedDefaults(
  stripped: Json,
  desired: Json | undefined,
  redefaulted: Json | undefined,
): Json {
  if (isSame(desired, redefaulted)) return stripped;
  if (isObject(stripped) && isObject(desired) && isObject(redefaulted)) {
    return mapValues(desired, (value, name) => {
      const kept = at(stripped, name);
      const derived = at(redefaulted, name);
      // A stored blank stands for the default, as an absent field does.
      const isOutdatedBlank = kept === "" && value !== "" && value !== derived;
      if (kept !== undefined && !isOutdatedBlank) return pinChangedDefaults(kept, value, derived);
      // A StatefulSet whose strategy has no stored type would get its `rollingUpdate` back.
      const regainsSettings = "rollingUpdate" in redefaulted && !("rollingUpdate" in desired);
      if (name === "type" && regainsSettings) return value;
      // A default that no longer applies is dropped, such as a node port after the Service's type
      // changed.
      const isObsolete = derived === undefined && !stickyFields.has(name);
      return isObsolete || aliasFields.has(name) || isSame(value, derived) ? undefined : value;
    });
  }
  if (isList(stripped) && isList(desired) && isList(redefaulted)) {
    return stripped.map((item, index) =>
      pinChangedDefaults(item, desired[index], redefaulted[index]),
    );
  }
  return stripped;
}
