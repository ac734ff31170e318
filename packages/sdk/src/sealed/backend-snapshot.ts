/** Saves a backend's snapshot to a sealed file and restores it. */

import { snapshotWithFacts, withFactsNoted } from "../codec/noted-facts.ts";
import { isBytes } from "../contract/is-bytes.ts";
import { decodeSnapshot } from "../codec/index.ts";
import {
  CatalogSnapshotError,
  type CatalogSnapshotErrorKind,
} from "../codec/catalog-snapshot-error.ts";
import { seal, unseal } from "../codec/sealed-file.ts";
import {
  BackendError,
  type ReadOptions,
  type RestoreOptions,
  type StoreBackend,
} from "../contract/index.ts";
import { checkPath } from "../files/check-arguments.ts";
import { checkBackend } from "./check-arguments.ts";
import { withPathInErrors } from "./file-error.ts";
import { readFileWhole } from "./read-file-whole.ts";
import { saveFile } from "./save-file.ts";

/**
 * Saves a snapshot of a backend, with its facts, to a sealed file, atomically and durably.
 *
 * Missing directories are created. A new file is readable only by its owner; a replaced file keeps
 * its permissions. A symbolic link is replaced, not followed. Concurrent saves to one path may
 * finish in any order.
 *
 * @param options Passed to `backend.snapshot`.
 * @throws BackendError from `backend.snapshot`. CatalogSnapshotError `encode` if the backend
 *   returned an invalid snapshot, or `io`. After `io`, the old file is unchanged and no temporary
 *   file remains, unless the final fsync failed.
 *
 * @example
 * await saveSnapshot(backend, "/var/backups/my-cluster.snap");
 */
export async function saveSnapshot(
  backend: StoreBackend,
  path: string,
  options: ReadOptions = {},
): Promise<void> {
  checkBackend(backend);
  checkPath(path);
  const { bytes, facts } = await snapshotWithFacts(backend, options);
  await withPathInErrors(path, async () => {
    checkSnapshot(bytes, "encode", `${backend.name} returned an invalid snapshot`);
    // Such a file has no place for the scope, and would empty every store.
    if (facts.scope !== undefined && decodeSnapshot(bytes).length === 0) {
      const reason = `${backend.name} has no resources where it may look: check its namespaces`;
      throw new CatalogSnapshotError("encode", reason);
    }
    await saveFile(path, seal("backend", withFactsNoted({ bytes, facts })));
  });
}

/**
 * Restores a backend from a file written by {@link saveSnapshot}, which may come from any backend.
 * The whole file is verified before the backend is called.
 *
 * @param options Passed to `backend.restore`.
 * @throws CatalogSnapshotError (any kind except `encode`), in which case the backend is unchanged;
 *   or a BackendError from `backend.restore`.
 *
 * @example
 * await loadSnapshot(backend, "/var/backups/my-cluster.snap");
 */
export async function loadSnapshot(
  backend: StoreBackend,
  path: string,
  options: RestoreOptions = {},
): Promise<void> {
  checkBackend(backend);
  checkPath(path);
  const snapshot = await withPathInErrors(path, async () => {
    const payload = unseal("backend", await readFileWhole(path));
    checkSnapshot(payload, "decode", "the payload is not a snapshot");
    return payload;
  });
  await backend.restore(snapshot, options);
}

/**
 * Checks only the snapshot's structure. The backend validates the entries when it restores them.
 */
function checkSnapshot(snapshot: unknown, kind: CatalogSnapshotErrorKind, problem: string): void {
  if (!isBytes(snapshot)) {
    throw new CatalogSnapshotError(kind, `${problem}: expected a Uint8Array`);
  }
  try {
    decodeSnapshot(snapshot);
  } catch (cause) {
    if (!BackendError.is(cause)) throw cause;
    throw new CatalogSnapshotError(kind, `${problem}: ${cause.reason}`, { cause });
  }
}
