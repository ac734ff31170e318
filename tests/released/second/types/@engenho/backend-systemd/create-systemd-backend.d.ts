/** Opens a store whose resources are units of systemd. */
import type { StoreBackend } from "@engenho/sdk";
import { type UnitStoreOptions } from "./open-units.ts";
/** What `createSystemdBackend` takes. */
export interface SystemdBackendOptions extends UnitStoreOptions {
    /** Whether the units are those of this process's user, whose systemd runs them without root. Default false. */
    readonly userUnits?: boolean;
}
/**
 * Opens the store, and has systemd run what is in it.
 *
 * @throws BackendError with verb `open`: `unavailable` where there is no systemd, `permission_denied`, `locked` where the
 * store is open already. TypeError for options that can't be.
 *
 * @example
 * const store = await createSystemdBackend();
 */
export declare function createSystemdBackend(options?: SystemdBackendOptions): Promise<StoreBackend>;
//# sourceMappingURL=create-systemd-backend.d.ts.map