/** Objects as the API has them. */

import type { ResourceRef } from "@engenho/sdk";
import type { ServedKind } from "../api/served-kinds.ts";

/** JSON data of an object, with the metadata that are looked at. */
export interface KubeObject {
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly uid: string;
    readonly resourceVersion: string;
    readonly generation?: number;
    readonly deletionTimestamp?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly finalizers?: readonly string[];
    /** Which fields each writer has set last. */
    readonly managedFields?: readonly {
      readonly manager?: string;
      readonly operation?: string;
      readonly subresource?: string;
      readonly time?: string;
      readonly fieldsV1?: Readonly<Record<string, unknown>>;
    }[];
  };
  readonly [field: string]: unknown;
}

type Place = { readonly name: string; readonly namespace?: string };

/** Where a resource is in the cluster. */
export function placeOf({ name, namespace }: ResourceRef, prefix: string): Place {
  return namespace === undefined
    ? { name: prefix + name }
    : { name, namespace: prefix + namespace };
}

/** Which resource an object is. */
export function referenceOf(object: KubeObject, { kind }: ServedKind, prefix: string): ResourceRef {
  const { name, namespace } = object.metadata;
  return namespace === undefined
    ? { kind, name: name.slice(prefix.length) }
    : { kind, name, namespace: namespace.slice(prefix.length) };
}
