/** Reads which kind a CustomResourceDefinition defines. */

import { referenceKindOf, type ServedKind } from "../api/served-kinds.ts";
import type { KubeObject } from "./kube-object.ts";

export type DefinedKind = Pick<ServedKind, "kind" | "group" | "plural" | "versions">;

interface DefinitionSpec {
  readonly group: string;
  readonly names: { readonly kind: string; readonly plural: string };
  readonly versions: readonly { readonly name: string; readonly served: boolean }[];
}

export function definitionOf(definition: KubeObject): DefinedKind {
  const { group, names, versions } = definition["spec"] as DefinitionSpec;
  return {
    kind: referenceKindOf(group, names.kind),
    group,
    plural: names.plural,
    versions: versions.filter(({ served }) => served).map(({ name }) => name),
  };
}

/**
 * False if the server will never serve the kind, because the definition is terminating or its names
 * are taken.
 */
export function canBeServed({ metadata, status }: KubeObject): boolean {
  const { conditions } = (status ?? {}) as {
    readonly conditions?: readonly { readonly type: string; readonly status: string }[] | null;
  };
  const accepted = conditions?.find(({ type }) => type === "NamesAccepted");
  return metadata.deletionTimestamp === undefined && accepted?.status !== "False";
}
