/**
 * What only one object of a kind may have: the addresses of a Service, and the names of a
 * definition.
 */

import type { CachedObject, ObjectKey } from "../cache/cached-object.ts";
import type { KindCache } from "../cache/kind-cache.ts";
import { nameClaims } from "../kinds/established.ts";
import { isBuiltIn, type Kind } from "../kinds/kind.ts";
import { addressClaims } from "./service-addresses.ts";
import { shownObject } from "./shown-object.ts";

const known = new WeakMap<CachedObject, readonly string[]>();

export function claimsOf(kind: Kind, object: CachedObject | undefined): readonly string[] {
  const isService = isBuiltIn(kind, "Service");
  if (object === undefined || !(isService || isBuiltIn(kind, "CustomResourceDefinition")))
    return [];
  return known.getOrInsertComputed(object, () =>
    isService ? addressClaims(shownObject(kind, object)) : nameClaims(object.stored),
  );
}

/** Returns whether any object but this one has a claim. The cache is read at the first call. */
export function takenByOthers(
  cache: KindCache,
  kind: Kind,
  key: ObjectKey,
): (claim: string) => boolean {
  let taken: ReadonlySet<string> | undefined;
  return (claim) => {
    taken ??= new Set(
      [...cache.values()]
        .filter(({ namespace, name }) => name !== key.name || namespace !== key.namespace)
        .flatMap((other) => claimsOf(kind, other)),
    );
    return taken.has(claim);
  };
}
