/**
 * A directory of manifests may also hold unit files that are not meant for the store, such as the
 * application's own.
 */

import { BackendError } from "@engenho/sdk";
import { unitGroup } from "@engenho/sdk/internal";
import type { Client } from "./kind.ts";
import type { Terminal } from "../command.ts";
import type { ReadManifest } from "../files/read-files.ts";
import { visible } from "../terminal/visible.ts";

/**
 * Leaves out the unit files that were found in directories, unless the store runs units.
 *
 * @throws BackendError if a unit that counts could not be read, or `not_found` if nothing is left.
 */
export async function manifestsFor(
  client: Client,
  manifests: readonly ReadManifest[],
  terminal: Terminal,
): Promise<readonly ReadManifest[]> {
  const units = manifests.filter(({ found }) => found !== undefined);
  if (units.length === 0) return manifests;
  const kinds = await client.kinds();
  if (kinds.some(({ group, startsOnApply }) => group === unitGroup && startsOnApply)) {
    for (const { found } of units) if (found?.error !== undefined) throw found.error;
    return manifests;
  }
  for (const { place } of units)
    terminal.log(visible(`warning: skipping ${place}: this store does not run systemd units`));
  if (units.length < manifests.length) return manifests.filter(({ found }) => found === undefined);
  throw new BackendError("not_found", "no manifests found: for units, use the address systemd:");
}
