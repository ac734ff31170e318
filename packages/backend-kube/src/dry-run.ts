/** Has the cluster judge a write without carrying it out, for a client of `engenho serve`. */

import type { StoredEntry } from "@engenho/sdk";
import { type DryRun, hintsOf } from "@engenho/sdk/internal";
import type { ApiResponse } from "./api/api-client.ts";
import { apiError, dataOf, warningsOf } from "./api/api-error.ts";
import { ObjectClient } from "./object-client.ts";
import { appliedManifest } from "./objects/applied-manifest.ts";
import { liveOwners, withOwners } from "./owner-references.ts";
import type { Sources } from "./sources.ts";
import type { StoreParts } from "./store-parts.ts";

/**
 * Returns the cluster's warnings.
 *
 * @throws BackendError The one that the write would fail with.
 */
export async function runDry(
  entry: StoredEntry,
  { verb, onAccepted }: DryRun,
  sources: Sources,
  parts: StoreParts,
): Promise<readonly string[]> {
  const object = new ObjectClient(await sources.of(entry.ref), entry.ref, parts);
  let response: ApiResponse;
  if (verb === "delete") {
    response = await object.tryRemove(hintsOf(entry).propagationPolicy);
  } else {
    await object.checkReplaceable();
    const manifest = appliedManifest(entry);
    const owners = await liveOwners(manifest, entry.ref, sources.discovery, parts);
    response = await object.tryApply(entry, withOwners(manifest, owners));
  }
  if (response.status < 300) {
    onAccepted(verb === "apply" ? (dataOf(response) as object) : undefined);
    return warningsOf(response);
  }
  const error = apiError(response.status, response.text, "none");
  // The write would create the namespace first. Until then, the cluster cannot judge the object.
  if (error.field === "namespace" && parts.createNamespaces) return [];
  throw error;
}
