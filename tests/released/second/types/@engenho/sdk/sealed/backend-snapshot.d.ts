/** A backend's snapshot in a sealed file, and back. */
import { type ReadOptions, type StoreBackend } from "../contract/index.ts";
/**
 * Saves everything that a backend holds. The file is written in place of what is there, after a crash
 * too the old one or the new one whole; missing directories are made. A new file can be read by its
 * owner only, one that is replaced keeps its permissions. A symbolic link is replaced too, and what it
 * leads to is not touched. Saves of one path that overlap end in any order, and the last to end stays:
 * await one before the next.
 *
 * @param options For `backend.snapshot`.
 * @throws BackendError of the backend's `snapshot`, or CatalogSnapshotError `io`: the old file is then as
 * it was and no other is left, unless the very last fsync failed. `encode` if the backend gave no snapshot.
 * @example
 * await saveSnapshot(backend, "/var/backups/my-cluster.snap");
 */
export declare function saveSnapshot(backend: StoreBackend, path: string, options?: ReadOptions): Promise<void>;
/**
 * Restores a backend from a file of {@link saveSnapshot}, by any backend. The file is read and checked
 * whole before the backend is asked to do anything.
 *
 * @param options For `backend.restore`.
 * @throws CatalogSnapshotError of any kind but `encode`: the backend was not asked. BackendError of the
 * backend's `restore`.
 * @example
 * await loadSnapshot(backend, "/var/backups/my-cluster.snap");
 */
export declare function loadSnapshot(backend: StoreBackend, path: string, options?: ReadOptions): Promise<void>;
//# sourceMappingURL=backend-snapshot.d.ts.map