/** Builds and applies the scope of a snapshot: the kinds and namespaces that its reader saw. */

import type { ResourceRef, ScopeRule, SnapshotFacts } from "../contract/index.ts";
import { compareText } from "./index.ts";

/** Undefined is the whole store. */
export type Scope = SnapshotFacts["scope"];

/** A kind, and a namespace unless the kind is cluster-scoped. */
export type Place = Pick<ResourceRef, "kind" | "namespace">;

/** The kinds and namespaces that are treated differently from all others. */
export interface Names {
  readonly kinds?: readonly string[] | undefined;
  readonly namespaces?: readonly string[] | undefined;
}

/** Stands for every kind or namespace that is not named. It is not valid in a reference. */
const unnamed = "\0";

export function isInScope(scope: Scope, { kind, namespace = "" }: Place): boolean {
  if (scope === undefined) return true;
  const rule = scope.find(({ kinds }) => kinds?.includes(kind) ?? true);
  if (rule === undefined || rule.exceptNamespaces?.includes(namespace)) return false;
  return rule.namespaces?.includes(namespace) ?? true;
}

/**
 * Writes a function down as rules. Equal functions give equal rules.
 *
 * @param sees It must treat all kinds alike that are not in `names`, and likewise all namespaces.
 */
export function scopeOf(names: readonly Names[], sees: (place: Place) => boolean): Scope {
  const kinds = distinct(names.flatMap((each) => each.kinds ?? []));
  const namespaces = distinct(["", ...names.flatMap((each) => each.namespaces ?? [])]);
  const rowOf = (kind: string): string => {
    const isSeen = (namespace: string): boolean =>
      sees(namespace === "" ? { kind } : { kind, namespace });
    if (!isSeen(unnamed)) return JSON.stringify({ namespaces: namespaces.filter(isSeen) });
    const exceptNamespaces = namespaces.filter((namespace) => !isSeen(namespace));
    return JSON.stringify(exceptNamespaces.length === 0 ? {} : { exceptNamespaces });
  };
  const otherKinds = rowOf(unnamed);
  const kindsByRow = Map.groupBy(kinds, rowOf);
  kindsByRow.delete(otherKinds);
  if (kindsByRow.size === 0 && otherKinds === "{}") return undefined;
  const ruleOf = (row: string): ScopeRule => JSON.parse(row) as ScopeRule;
  const rules = [...kindsByRow].map(([row, same]) => ({ kinds: same, ...ruleOf(row) }));
  return [...rules, ruleOf(otherKinds)];
}

/** What these rules name, for {@link scopeOf}. */
export function namesIn(scope: Scope = []): Names[] {
  return scope.map(({ kinds, namespaces = [], exceptNamespaces = [] }) => ({
    kinds,
    namespaces: [...namespaces, ...exceptNamespaces],
  }));
}

/** Everything that is in either scope. */
export function joinScopes(first: Scope, second: Scope): Scope {
  return scopeOf(
    [...namesIn(first), ...namesIn(second)],
    (place) => isInScope(first, place) || isInScope(second, place),
  );
}

/** The kinds that the rules name, and that were seen nowhere. */
export function skippedKindsOf(scope: Scope = []): string[] {
  return scope.flatMap(({ kinds = [], namespaces }) => (namespaces?.length === 0 ? kinds : []));
}

/**
 * The scope of a snapshot that records only its skipped kinds. Its reader was confined, so it has
 * seen no more than the namespaces and the cluster-scoped kinds in which it has resources.
 */
export function scopeOfSkippedKinds(
  skippedKinds: readonly string[],
  refs: readonly ResourceRef[],
): Scope {
  const namespaces = new Set(refs.flatMap(({ namespace }) => namespace ?? []));
  const clusterKinds = new Set(refs.flatMap(({ kind, namespace }) => (namespace ? [] : kind)));
  return scopeOf(
    [{ kinds: [...skippedKinds, ...clusterKinds], namespaces: [...namespaces] }],
    ({ kind, namespace }) =>
      !skippedKinds.includes(kind) &&
      (namespace === undefined ? clusterKinds.has(kind) : namespaces.has(namespace)),
  );
}

function distinct(names: readonly string[]): string[] {
  return [...new Set(names)].sort(compareText);
}
