/** The object that marks a store and gives the version of its layout. */

import { BackendError } from "../../contract/index.ts";
import { formatKey, Listing } from "./keys.ts";
import { corruptObject } from "./object-codec.ts";
import type { Requests } from "../client/requests.ts";

const formatLine = "engenho-object-store v1\n";

/**
 * Checks the store's version, or creates the store. Unless it is read-only, also checks that the
 * server refuses to create an existing key, on which everything else depends.
 *
 * @returns The `no_space` error of a server that was too full for that check. It can still be read.
 * @throws BackendError `not_found`, `unsupported` or `corrupt`.
 */
export async function openFormat(
  requests: Requests,
  { create, readOnly }: { readonly create: boolean; readonly readOnly: boolean },
): Promise<BackendError | undefined> {
  let isNew = false;
  let wasRead = await hasFormat(requests);
  if (!wasRead) {
    const listing = new Listing(await requests.list(""));
    if (!listing.hasFormat && listing.last > 0) throw corruptObject(formatKey, "is missing");
    if (!listing.hasFormat && (!create || readOnly))
      throw new BackendError("not_found", "the store does not exist");
    isNew = !listing.hasFormat && (await createFormat(requests));
    // Another client was faster, and may be a later release.
    if (!isNew) wasRead = await hasFormat(requests);
  }
  try {
    // A server that ignores the condition replaces the object with the same bytes.
    if (readOnly || !(await createFormat(requests))) return undefined;
  } catch (error) {
    if (BackendError.is(error, "no_space")) return error;
    throw error;
  }
  if (!isNew && !wasRead)
    throw new BackendError(
      "unsupported",
      `${formatKey} was listed, but did not exist: make list, get and create use the same prefix`,
    );
  if (isNew) await requests.remove([formatKey]);
  const problem = "the server replaced an existing object instead of refusing to create it";
  throw new BackendError(
    "unsupported",
    `${problem}: use a server that supports conditional writes, and check that create hides no error`,
  );
}

/** Resolves to false if the store exists already. */
export function createFormat(requests: Requests): Promise<boolean> {
  return requests.create(formatKey, new TextEncoder().encode(formatLine));
}

async function hasFormat(requests: Requests): Promise<boolean> {
  const bytes = await requests.get(formatKey);
  if (bytes === undefined) return false;
  const line = new TextDecoder().decode(bytes);
  if (line === formatLine) return true;
  const [, version] = /^engenho-object-store v([2-9]|[1-9]\d{1,8})\n/.exec(line) ?? [];
  if (version === undefined) throw corruptObject(formatKey, "names no known layout");
  const reason = `the store has layout version ${version}, and this release reads only 1: upgrade it`;
  throw new BackendError("unsupported", reason);
}
