/** Compares the namespace in each manifest with `--namespace`. */

import { BackendError, defaultCapabilities, Domain } from "@engenho/sdk";
import { definitionOf, groupOf } from "./definitions.ts";
import type { Kind } from "./kind.ts";
import type { ReadManifest } from "../files/read-files.ts";

/**
 * Rejects a manifest that names another namespace, as kubectl does:
 * `delete -f production.yaml -n staging` must not delete in production. Cluster-scoped objects are
 * exempt, because charts often give them a namespace that the server ignores.
 *
 * @param kinds The store's kinds. Without them only Kubernetes' built-in kinds are checked, which
 *   needs no open store.
 */
export function checkNamespace(
  manifests: readonly ReadManifest[],
  namespace: string | undefined,
  kinds?: readonly Kind[],
): void {
  if (namespace === undefined) return;
  const suspects = manifests.filter(({ ref }) => (ref.namespace ?? namespace) !== namespace);
  if (suspects.length === 0) return;
  const known = [...(kinds ?? []), ...manifests.flatMap(({ json }) => definitionOf(json) ?? [])];
  const mayBeNamespaced = ({ kind, apiVersion }: ReadManifest): boolean =>
    known.find((one) => one.kind === kind && one.group === groupOf(apiVersion))?.isNamespaced ??
    true;
  const other = suspects.find(kinds === undefined ? isBuiltInNamespaced : mayBeNamespaced);
  if (other === undefined) return;
  const reason = `${other.place}: the namespace is ${other.ref.namespace}, not ${namespace}: change it, or leave out --namespace`;
  throw new BackendError("invalid_manifest", reason);
}

/** The SDK fills in a default namespace for exactly these kinds. */
function isBuiltInNamespaced({ ref: { kind, name } }: ReadManifest): boolean {
  const domain = new Domain(defaultCapabilities, "default");
  return domain.reference({ kind, name }).namespace !== undefined;
}
