/** Says which objects a list or a watch is about, and where a sorted state has them. */

import { type CachedObject, rangeOfNamespace, rangeOfObject } from "../cache/cached-object.ts";
import type { KindCache } from "../cache/kind-cache.ts";
import type { KeyRange } from "../cache/sorted-map.ts";
import { selectorOf } from "../resources/selectors.ts";
import { shownObject } from "../resources/shown-object.ts";
import type { Target } from "./target.ts";

export interface Selection {
  /** Has the key of every object in scope. */
  readonly range: KeyRange;
  /** Whether the object has the namespace and the name that the request asks for. */
  readonly isInScope: (object: CachedObject) => boolean;
  /** Whether it is in scope and matches the selectors. */
  readonly matches: (object: CachedObject) => boolean;
  readonly hasSelectors: boolean;
}

/** @throws ApiError If a selector is malformed. */
export function selectionOf(target: Target, query: URLSearchParams): Selection {
  const { kind } = target;
  const selects = selectorOf(kind, query);
  // kubectl and the kubelet watch a single object through a field selector.
  const name = target.name ?? requiredValue(query, "metadata.name");
  const namespace =
    target.namespace ??
    (kind.isNamespaced ? requiredValue(query, "metadata.namespace") : undefined);
  const isOneObject = name !== undefined && (namespace !== undefined || !kind.isNamespaced);
  const isInScope = (object: CachedObject): boolean =>
    (namespace === undefined || object.namespace === namespace) &&
    (name === undefined || object.name === name);
  return {
    range: isOneObject ? rangeOfObject({ namespace, name }) : rangeOfNamespace(namespace),
    isInScope,
    matches: (object) => isInScope(object) && (selects?.(shownObject(kind, object)) ?? true),
    hasSelectors: selects !== undefined,
  };
}

/** Reads the system's current view of the managed objects in scope. @throws BackendError */
export function refreshSelection(cache: KindCache, { range, isInScope }: Selection): Promise<void> {
  return cache.refresh(cache.current.values(range).filter(isInScope));
}

/** The value that the field selector demands of a field, if any. */
function requiredValue(query: URLSearchParams, field: string): string | undefined {
  for (const term of (query.get("fieldSelector") ?? "").split(",")) {
    const [, path, value] = /^([\w.]+)==?(.*)$/.exec(term.trim()) ?? [];
    if (path === field) return value;
  }
  return undefined;
}
