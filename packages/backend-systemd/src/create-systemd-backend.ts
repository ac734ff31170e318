/** Opens a store whose resources are systemd units. */

import type { ResourceRef, StoreBackend } from "@engenho/sdk";
import { checkNamespace, manifestOf } from "./manifest.ts";
import { openUnits, type UnitStoreOptions } from "./open-units.ts";
import {
  renderUnit,
  unitGroup,
  unitName,
  unitNames,
  unitType,
  unitTypes,
} from "./units/render-unit.ts";
import { readSettings } from "./units/settings.ts";
import { UnitSupervisor } from "./units/unit-supervisor.ts";

/** The options of `createSystemdBackend`. */
export interface SystemdBackendOptions extends UnitStoreOptions {
  /** Whether to use the current user's systemd instead of the system's. This does not need root. Default false. */
  readonly userUnits?: boolean;
}

/**
 * Opens a store of units, and makes systemd run them.
 *
 * @throws BackendError With the verb `open`: `unavailable` if there is no systemd, `permission_denied`, or `locked` if the
 * store is already open. TypeError for an invalid option.
 *
 * @example
 * const store = await createSystemdBackend();
 */
export async function createSystemdBackend(
  options: SystemdBackendOptions = {},
): Promise<StoreBackend> {
  const { unitPrefix: prefix = "" } = options;
  return await openUnits(options, {
    name: "systemd-dbus",
    folder: "systemd",
    kinds: unitTypes.map((type) => ({ kind: `${type}.${unitGroup}`, names: unitNames })),
    async createSupervisor(parts) {
      const settings = await readSettings();
      const nameOf = (ref: ResourceRef): string => unitName(ref, prefix);
      return new UnitSupervisor(parts, {
        render: (entry) => {
          checkNamespace(entry.ref, new RegExp(`^${unitNames}$`));
          const name = nameOf(entry.ref);
          const type = unitType(entry.ref);
          return { units: [renderUnit(name, type, manifestOf(entry), settings)] };
        },
        nameOf,
        mainOf: (unit) => unit,
        // systemd does not start a timer, socket or path before the service that it activates exists.
        orderOf: ({ kind }) => (/^(Timer|Socket|Path)\b/.test(kind) ? 1 : 0),
        inspect: (ref) => parts.inspect(nameOf(ref), unitType(ref)),
      });
    },
  });
}
