/** Finds the objects of a restore that the cluster is about to delete. */

import { BackendError, type ResourceRef, type StoredEntry } from "@engenho/sdk";
import { mayBeCustom, splitApiVersion } from "../api/served-kinds.ts";
import { ObjectClient } from "../object-client.ts";
import type { OwnerReference } from "../objects/kube-object.ts";
import { ownerNameOf, placesOf } from "../objects/owners.ts";
import { lookUp } from "../owner-references.ts";
import type { Sources } from "../sources.ts";
import type { StoreParts } from "../store-parts.ts";
import { oncePerRestore } from "./restored-entries.ts";

/**
 * Implements `Driver.isExpiring`. An object expires with its Namespace, with the last of its
 * owners, and a volume also with its claim. The watches answer for the store's own objects, so most
 * restores send no request for this.
 */
export async function isExpiring(
  ref: ResourceRef,
  snapshot: readonly StoredEntry[],
  sources: Sources,
  parts: StoreParts,
): Promise<boolean> {
  // An object that has only left the store still exists.
  const known =
    sources.known(ref) ?? (await new ObjectClient(await sources.of(ref), ref, parts).read());
  if (known === undefined || known.isTerminating) return true;
  const { namespace } = ref;
  if (namespace && sources.known({ kind: "Namespace", name: namespace })?.isTerminating)
    return true;

  const isGone = async (owner: OwnerReference, dependent: ResourceRef): Promise<boolean> => {
    const stored = placesOf(ownerNameOf(owner), dependent).map((place) => sources.known(place));
    if (stored.some((each) => each?.uid === owner.uid && !each?.isTerminating)) return false;
    return oncePerRestore(snapshot, `owner ${dependent.namespace} ${owner.uid}`, async () => {
      try {
        const { state, uid } = await lookUp(owner, dependent, sources.discovery, parts);
        return state !== "unknown" && uid !== owner.uid;
      } catch (error) {
        // The garbage collector cannot read a broken kind either, so it deletes nothing.
        if (BackendError.is(error) && mayBeCustom(splitApiVersion(owner.apiVersion).group))
          return false;
        throw error;
      }
    });
  };
  if (known.fatalClaim !== undefined) {
    const { ref: claim, uid } = known.fatalClaim;
    if (await isGone({ ...claim, apiVersion: "v1", uid }, claim)) return true;
  }
  for (const owner of known.owners) if (!(await isGone(owner, ref))) return false;
  return known.owners.length > 0;
}
