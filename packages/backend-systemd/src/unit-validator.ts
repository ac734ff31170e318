/** Validates units before they are stored, by having systemd load them under temporary names. */

import { globSync, rmSync, writeFileSync } from "node:fs";
import { extname, join } from "node:path";
import { fileError } from "@engenho/sdk/internal";
import { batched } from "./batched.ts";
import type { Manager } from "./manager.ts";
import { refuse } from "./manifest.ts";
import type { Unit } from "./unit.ts";

export interface UnitValidator {
  /**
   * @throws BackendError `invalid_manifest`, with systemd's message, if systemd cannot load the
   *   unit.
   */
  validate(unit: Unit): Promise<void>;
  /** Removes the temporary files, including those that a killed process left. */
  close(): void;
}

/**
 * A new file makes systemd rescan all its directories, which takes ten times as long as loading a
 * unit. Units are therefore validated in batches, and the first file of a batch is emptied and
 * reused. systemd unloads an idle unit at once, so it reads that file again.
 *
 * @param directory A unit directory in memory, such as /run/systemd/system.
 * @param prefix The start of the names of this store's temporary files.
 */
export function createUnitValidator(
  directory: string,
  prefix: string,
  manager: Manager,
): UnitValidator {
  const loadInBatch = batched(async (units: readonly Unit[]) => {
    const files = units.map(({ name, text }, index) => ({
      // An instance stays one, because its settings may use `%i`.
      name: `${prefix}${index}${/@.*/.exec(name)?.[0] ?? extname(name)}`,
      text,
    }));
    try {
      for (const { name, text } of files) writeFileSync(join(directory, name), text);
      const errors = await manager.loadErrors(files.map(({ name }) => name));
      return new Map(units.map((unit, index) => [unit, errors[index]]));
    } finally {
      for (const [index, { name }] of files.entries()) {
        if (index === 0) writeFileSync(join(directory, name), "");
        else rmSync(join(directory, name), { force: true });
      }
    }
  });
  return {
    async validate(unit) {
      const errors = await loadInBatch(unit).catch((error: unknown) => {
        throw fileError(error, `validate units in ${directory}`);
      });
      const temporaryName = new RegExp(`${prefix}\\d+(@\\S*)?\\.\\w+`);
      const error = errors.get(unit)?.replace(temporaryName, unit.name);
      if (error) refuse("spec", `was refused by systemd (see its journal for details): ${error}`);
    },
    close() {
      for (const name of globSync(`${prefix}*`, { cwd: directory })) rmSync(join(directory, name));
    },
  };
}
