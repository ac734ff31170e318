/** Opens a store whose resources are units of systemd. */

import type { ResourceRef, StoreBackend } from "@engenho/sdk";
import { checkNamespace, manifestOf } from "./manifest.ts";
import { openUnits, type UnitStoreOptions } from "./open-units.ts";
import { renderUnit, unitGroup, unitName, unitNames, unitType, unitTypes } from "./render-unit.ts";
import { readSettings } from "./settings.ts";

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
export async function createSystemdBackend(
  options: SystemdBackendOptions = {},
): Promise<StoreBackend> {
  const { unitPrefix: prefix = "" } = options;
  return await openUnits(options, {
    name: "systemd-dbus",
    folder: "systemd",
    kinds: unitTypes.map((type) => ({ kind: `${type}.${unitGroup}`, names: unitNames })),
    async makeRenderer(look) {
      const settings = await readSettings();
      const nameOf = (ref: ResourceRef): string => unitName(ref, prefix);
      return {
        render: (entry) => {
          checkNamespace(entry.ref, new RegExp(`^${unitNames}$`));
          const [name, type] = [nameOf(entry.ref), unitType(entry.ref)];
          return { units: [renderUnit(name, type, manifestOf(entry), settings)] };
        },
        nameOf,
        mainOf: (unit) => unit,
        orderOf: ({ kind }) => Number(/^(Timer|Socket|Path)\b/.test(kind)),
        look: (ref) => look(nameOf(ref), unitType(ref)),
      };
    },
  });
}
