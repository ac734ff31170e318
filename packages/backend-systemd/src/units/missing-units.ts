/**
 * Warns of units that `[Install]` names and the store does not have. Such a warning ends when that
 * unit is applied.
 */

import type { UnitFiles } from "../unit-files.ts";
import type { RenderedUnit } from "./render-unit.ts";
import { templateOf } from "./unit-names.ts";

export interface MissingUnit {
  readonly unit: string;
  readonly warning: string;
}

export function missingUnits(
  { name, wantedBy, also }: RenderedUnit,
  files: UnitFiles,
): readonly MissingUnit[] {
  // Devices, mounts and slices exist without a file.
  const isMissing = (unit: string): boolean =>
    /\.(target|service)$/.test(unit) &&
    (files.locate(unit) ?? files.locate(templateOf(unit))) === undefined;
  const absent = wantedBy.filter(({ unit }) => isMissing(unit));
  return [
    ...absent.map(({ unit, field }) => ({
      unit,
      warning: `${name}: ${field} names ${unit}, which does not exist and so will not start it at boot`,
    })),
    // Enabling them would change units that are not the store's, and those that are have their own
    // Install section.
    ...also.map(({ unit, field }) => ({
      unit,
      warning: `${name}: ${field} does not enable ${unit}: apply that unit too, or enable it with systemctl`,
    })),
  ];
}
