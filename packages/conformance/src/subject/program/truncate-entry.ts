/** Corrupts one entry of a driver program's store. */

import { readdirSync, readFileSync, truncateSync } from "node:fs";
import { join } from "node:path";
import {
  type Driver,
  formatReference,
  referenceKey,
  type LoadedEntry,
  type ResourceRef,
  type Revision,
} from "@engenho/sdk";

const KEPT_BYTES = 20;

/**
 * Most programs store whatever bytes they are given. For one that validates envelopes, the entry's
 * file is truncated instead.
 */
export async function truncateEntry(
  driver: Driver,
  ref: ResourceRef,
  directory: string,
): Promise<void> {
  const entry = await findEntry(driver, ref);
  if (entry === undefined)
    throw new Error(`load does not return ${formatReference(ref)}, which was written`);
  const revision = entry.revision ?? ("truncated" as Revision);
  try {
    await driver.put(
      { ref, revision, envelope: entry.envelope.subarray(0, KEPT_BYTES) },
      undefined,
      undefined,
    );
  } catch (refusal) {
    const file = readdirSync(directory, { recursive: true, withFileTypes: true })
      .filter((found) => found.isFile())
      .map(({ parentPath, name }) => join(parentPath, name))
      .find((path) => readFileSync(path).equals(entry.envelope));
    if (file === undefined) throw refusal;
    truncateSync(file, KEPT_BYTES);
  }
}

async function findEntry(driver: Driver, ref: ResourceRef): Promise<LoadedEntry | undefined> {
  for await (const entry of (await driver.load()).entries) {
    if (referenceKey(entry.ref) === referenceKey(ref)) return entry;
  }
  return undefined;
}
