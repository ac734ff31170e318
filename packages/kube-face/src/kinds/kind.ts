/** A resource kind in one API version, as discovery describes it. */

import type { JsonObject } from "../values/json.ts";

export interface Kind {
  /** Empty for the core group. */
  readonly group: string;
  readonly version: string;
  readonly plural: string;
  readonly singular: string;
  readonly kind: string;
  readonly isNamespaced: boolean;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly hasStatus: boolean;
  readonly hasScale: boolean;
  /** The API verbs that the kind supports. */
  readonly verbs: readonly string[];
  /**
   * Whether this built-in kind gives way to another with the same {@link storeKind}. Set for the
   * kinds that an earlier release lacked, because that release let a definition take the name.
   */
  readonly yields?: boolean;
  /** This version's entry in the CustomResourceDefinition; undefined for a built-in kind. */
  readonly custom?: JsonObject;
  /** The stored CustomResourceDefinition that declares the kind. */
  readonly definition?: { readonly name: string; readonly spec: JsonObject };
  /** Default: the kind followed by `List`. */
  readonly listKind?: string | undefined;
  /** The warning for every request, if the version is deprecated. */
  readonly deprecation?: string | undefined;
}

export const allVerbs: readonly string[] = [
  "create",
  "delete",
  "deletecollection",
  "get",
  "list",
  "patch",
  "update",
  "watch",
];

/** False for kinds such as TokenReview, which are requests and are never stored. */
export function isStored({ verbs }: Kind): boolean {
  return verbs.includes("update");
}

/**
 * Whether this is the built-in kind of that name. A custom kind can have the same name in another
 * group.
 */
export function isBuiltIn(kind: Kind, name: string): boolean {
  return kind.kind === name && kind.custom === undefined;
}

/** `apps/v1`, `v1` */
export function apiVersionOf({ group, version }: Pick<Kind, "group" | "version">): string {
  return group === "" ? version : `${group}/${version}`;
}

/** The name used in error messages: `deployments.apps`. */
export function qualifiedName({ group, plural }: Kind): string {
  return group === "" ? plural : `${plural}.${group}`;
}

/**
 * The kind as a store's references spell it: `Widget.example.com`, but `Deployment` for Kubernetes'
 * own groups.
 */
export function storeKind({ group, kind }: Pick<Kind, "group" | "kind">): string {
  return group.includes(".") && !group.endsWith(".k8s.io") ? `${kind}.${group}` : kind;
}
