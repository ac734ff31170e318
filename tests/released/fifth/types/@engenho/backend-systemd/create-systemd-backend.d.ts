/** Opens a store whose resources are systemd units. */
import type { StoreBackend } from "@engenho/sdk";
import { type UnitStoreOptions } from "./open-units.ts";
/** The options of `createSystemdBackend`. */
export interface SystemdBackendOptions extends UnitStoreOptions {
    /**
     * Whether to use the current user's systemd instead of the system's. This does not need root.
     * Default false.
     */
    readonly userUnits?: boolean;
}
/**
 * Opens a store of units, and makes systemd run them.
 *
 * @throws BackendError With the verb `open`: `unavailable` if there is no systemd,
 *   `permission_denied`, or `locked` if the store is already open. TypeError for an invalid option.
 *
 * @example
 * const store = await createSystemdBackend();
 */
export declare function createSystemdBackend(options?: SystemdBackendOptions): Promise<StoreBackend>;
//# sourceMappingURL=create-systemd-backend.d.ts.map