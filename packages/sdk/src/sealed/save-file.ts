/** Atomically writes a sealed file. */

import { putInPlace } from "../files/put-in-place.ts";
import { ioError } from "./file-error.ts";

/** @throws CatalogSnapshotError `io`. The caller adds the path. */
export async function saveFile(path: string, bytes: Uint8Array): Promise<void> {
  try {
    await putInPlace(path, bytes, { displayName: "it" });
  } catch (error) {
    throw ioError(error, "replace it");
  }
}
