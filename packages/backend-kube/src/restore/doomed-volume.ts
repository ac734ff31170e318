/** Finds a volume whose claim is deleted, and whose disk its reclaim policy would destroy. */

import { BackendError } from "@engenho/sdk";
import { shellQuote } from "@engenho/sdk/internal";
import type { ObjectClient } from "../object-client.ts";
import { mappingAt } from "../objects/mapping.ts";
import type { Volume } from "../objects/volumes.ts";
import { lookUp } from "../owner-references.ts";
import type { Sources } from "../sources.ts";
import type { StoreParts } from "../store-parts.ts";
import type { RestoredEntry } from "./restored-entries.ts";

/**
 * Returns a warning if the cluster is about to destroy the disk by itself.
 *
 * @throws BackendError `conflict` if the restore would replace the policy that protects it.
 */
export async function checkReclaimPolicy(
  { entry, manifest }: RestoredEntry,
  volume: ObjectClient,
  { discovery }: Sources,
  parts: StoreParts,
): Promise<string[]> {
  const policy = mappingAt(manifest, "spec").get("persistentVolumeReclaimPolicy") ?? "Retain";
  if (entry.ref.kind !== "PersistentVolume" || policy === "Retain") return [];
  const { spec, status }: Volume = (await volume.get()) ?? {};
  const { namespace, name, uid } = spec?.claimRef ?? {};
  if (!namespace || !name || !uid) return [];
  const claim = { apiVersion: "v1", kind: "PersistentVolumeClaim", namespace, name };
  const found = await lookUp(claim, claim, discovery, parts);
  const isBound = status?.phase === "Bound";
  const isRetained = spec?.persistentVolumeReclaimPolicy === "Retain";
  if (found.uid === uid) return [];
  if (found.state === "unknown" && isBound)
    return isRetained
      ? ["it will no longer be retained, and the user may not check that its claim stays"]
      : [];

  const patch = (fields: string): string =>
    `kubectl patch pv ${shellQuote(entry.ref.name)} -p '{"spec":{${fields}}}'`;
  if (isRetained) {
    const problem = `its claim ${namespace}/${name} is deleted, so the snapshot's reclaim policy would destroy its disk`;
    const fix = `when the claim is gone, reserve the volume for the next one: ${patch('"claimRef":{"uid":null}')}`;
    throw new BackendError("conflict", `${problem}; ${fix}`, { outcome: "none" });
  }
  const fix = patch('"persistentVolumeReclaimPolicy":"Retain"');
  return isBound ? [`its disk will be destroyed with its claim; to keep it, run now: ${fix}`] : [];
}
