/** Objects as the Kubernetes API returns them. */

import type { ResourceRef } from "@engenho/sdk";

/** An object's JSON, with types for the metadata that this package reads. */
export interface KubeObject {
  readonly kind?: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly uid: string;
    readonly resourceVersion: string;
    readonly generation?: number;
    readonly deletionTimestamp?: string;
    readonly deletionGracePeriodSeconds?: number;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly finalizers?: readonly string[];
    readonly ownerReferences?: readonly OwnerReference[];
    readonly managedFields?: readonly ManagedFields[];
  };
  readonly [field: string]: unknown;
}

export interface OwnerReference {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid?: string;
  readonly controller?: boolean;
}

/** The fields that one client was the last to set. */
export interface ManagedFields {
  readonly manager?: string;
  readonly operation?: string;
  readonly apiVersion?: string;
  readonly subresource?: string;
  readonly time?: string;
  readonly fieldsV1?: Readonly<Record<string, unknown>>;
}

type Place = { readonly name: string; readonly namespace?: string };

/** The name and namespace that a resource has in the cluster. */
export function placeOf({ name, namespace }: ResourceRef, prefix: string): Place {
  return namespace === undefined
    ? { name: prefix + name }
    : { name, namespace: prefix + namespace };
}

/** The reference that an object has in the store. */
export function referenceOf(
  object: KubeObject,
  { kind }: { readonly kind: string },
  prefix: string,
): ResourceRef {
  const { name, namespace } = object.metadata;
  return namespace === undefined
    ? { kind, name: name.slice(prefix.length) }
    : { kind, name, namespace: namespace.slice(prefix.length) };
}
