/** Custom kinds for tests. They accept any content. */

import { setTimeout as sleep } from "node:timers/promises";
import type { SendRequest } from "./request.ts";

export const groupOfTests = "tests.engenho.dev";

export const definitionsPath = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

interface Definition {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string };
  readonly spec: { readonly versions: readonly object[]; readonly [field: string]: unknown };
}

/** A CustomResourceDefinition. Only its last version is served. */
export function definitionOf(
  kind: string,
  scope = "Namespaced",
  versionNames = ["v1"],
): Definition {
  const plural = `${kind.toLowerCase()}s`;
  const openAPIV3Schema = { type: "object", "x-kubernetes-preserve-unknown-fields": true };
  const versions = versionNames.map((name) => {
    const served = name === versionNames.at(-1);
    return { name, served, storage: served, schema: { openAPIV3Schema } };
  });
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `${plural}.${groupOfTests}` },
    spec: { group: groupOfTests, scope, names: { kind, plural }, versions },
  };
}

/**
 * Defines the namespaced `Memo` and the cluster-scoped `Place`. Resolves when both can be listed.
 */
export async function defineKinds(request: SendRequest): Promise<void> {
  await request("POST", definitionsPath, definitionOf("Memo"));
  await request("POST", definitionsPath, definitionOf("Place", "Cluster"));
  for (const plural of ["memos", "places"])
    for (let isThere = false; !isThere; await sleep(50))
      isThere = await request("GET", `/apis/${groupOfTests}/v1/${plural}`).then(
        () => true,
        () => false,
      );
}
