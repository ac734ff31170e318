/** Warns of values in a new object that only the cluster which set them can honour. */

import {
  accountUidAnnotation,
  givenManifest,
  tokenSecretType,
} from "../objects/applied-manifest.ts";
import { mappingAt } from "../objects/mapping.ts";
import { accountAnnotation } from "../objects/owners.ts";
import { type LookUp, lookUp } from "../owner-references.ts";
import type { Sources } from "../sources.ts";
import type { StoreParts } from "../store-parts.ts";
import { isRestored } from "./restore-order.ts";
import { oncePerRestore, type RestoredEntry } from "./restored-entries.ts";

/** Removing such a value would go too far: it may be meant, and works in its own cluster. */
export async function staleValueWarning(
  { entry, manifest, snapshot }: RestoredEntry,
  { discovery }: Sources,
  parts: StoreParts,
): Promise<string | undefined> {
  const { ref } = entry;
  const find = (kind: string, name: string): Promise<LookUp> =>
    lookUp({ apiVersion: "v1", kind, name }, ref, discovery, parts);

  const node = ref.kind === "Pod" && mappingAt(manifest, "spec").get("nodeName");
  if (node && typeof node === "string" && !isRestored({ kind: "Node", name: node }, snapshot)) {
    const { state } = await oncePerRestore(snapshot, `node ${node}`, () => find("Node", node));
    return state === "gone"
      ? `its node ${node} does not exist, so the cluster will delete it; remove its nodeName in the source`
      : undefined;
  }

  const isToken = ref.kind === "Secret" && manifest.get("type") === tokenSecretType;
  if (!isToken || !mappingAt(manifest, "data").has("token")) return undefined;
  const annotations = mappingAt(givenManifest(entry), "metadata", "annotations");
  const account = annotations.get(accountAnnotation);
  const issuedFor = annotations.get(accountUidAnnotation);
  if (account && typeof account === "string" && issuedFor !== undefined) {
    const { state, uid } = await find("ServiceAccount", account);
    if (state === "unknown" || uid === issuedFor) return undefined;
  }
  return "its token works only for the account that it was issued for, and not for a copy; to get a new one, remove the Secret's data in the source";
}
