/** Saves a backend's snapshot to a sealed file and restores it. */
import { type ReadOptions, type StoreBackend } from "../contract/index.ts";
/**
 * Saves a snapshot of a backend to a sealed file, atomically and durably.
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
export declare function saveSnapshot(backend: StoreBackend, path: string, options?: ReadOptions): Promise<void>;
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
export declare function loadSnapshot(backend: StoreBackend, path: string, options?: ReadOptions): Promise<void>;
//# sourceMappingURL=backend-snapshot.d.ts.map