/** Opens a store whose resources are systemd units. */

import type { StoreBackend } from "@engenho/sdk";
import { openUnits, type UnitStoreOptions } from "./open-units.ts";
import { readSettings } from "./units/settings.ts";
import { UnitFileSupervisor } from "./units/unit-file-supervisor.ts";
import { unitKinds } from "./units/unit-names.ts";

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
export async function createSystemdBackend(
  options: SystemdBackendOptions = {},
): Promise<StoreBackend> {
  return await openUnits(options, {
    name: "systemd-dbus",
    folder: "systemd",
    kinds: unitKinds,
    createSupervisor: async (parts) => new UnitFileSupervisor(parts, await readSettings()),
  });
}
