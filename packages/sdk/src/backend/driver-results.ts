/** Checks the results of the driver's methods that several parts of the SDK call. */

import { BackendError, type KeptResource } from "../contract/index.ts";
import type { Driver, LoadedStore } from "./driver.ts";
import type { LoadedEntry } from "./stored-entry.ts";
import { canIterate, typeName, wrongResult } from "./wrong-result.ts";

/** Where the entries of a change stream come from, for messages. */
export const streamMembers = "driver.changes or log.readAfter";

/** Calls `load`. The caller checks each entry, because they can be iterated only once. */
export async function checkedLoad(driver: Driver, signal?: AbortSignal): Promise<LoadedStore> {
  const loaded = await driver.load(signal);
  const entries = loaded?.entries;
  if (!canIterate(entries)) {
    const isRecord = typeof loaded === "object" && loaded !== null && !canIterate(loaded);
    throw isRecord
      ? wrongResult("driver.load", "entries as an array of { ref, envelope, revision }", entries)
      : wrongResult("driver.load", "{ entries: [{ ref, envelope, revision }] }", loaded);
  }
  const { damaged = [], position, consistent = false } = loaded;
  if (!(Symbol.iterator in Object(damaged)))
    throw wrongResult("driver.load", "damaged as an array of { where, reason, known }", damaged);
  return { entries, damaged, consistent, ...(position !== undefined && { position }) };
}

export function checkHasReference(entry: LoadedEntry, member: string): void {
  if (typeof entry?.ref === "object" && entry.ref !== null) return;
  const found = `${typeName(entry)} whose ref is ${typeName(entry?.ref)}`;
  const reason = `${member} must return an entry as { ref: { kind, name }, envelope, revision }, not ${entry ? found : typeName(entry)}`;
  throw new BackendError("internal", reason, { field: "ref" });
}

/** Call this before deleting, because an item without a `ref` would protect nothing. */
export function checkKept(kept: Iterable<KeptResource>): KeptResource[] {
  const member = "driver.mustKeep";
  const shape = "an array of { ref, reason }";
  if (!(Symbol.iterator in Object(kept))) throw wrongResult(member, shape, kept);
  const items = [...kept];
  if (items.every((item) => item?.ref !== undefined && item.ref !== null)) return items;
  throw new BackendError("internal", `${member} must return ${shape}, but an item has no ref`);
}
