/** Has systemd read units before they are stored, under names that are not in use. */

import { globSync, rmSync, writeFileSync } from "node:fs";
import { extname, join } from "node:path";
import { fileError } from "@engenho/sdk/files";
import { batched } from "./batched.ts";
import type { Manager } from "./manager.ts";
import { refuse } from "./manifest.ts";
import type { Unit } from "./unit.ts";

export interface Trials {
  /** @throws BackendError `invalid_manifest` with systemd's own words for a unit that it would not load. */
  try(unit: Unit): Promise<void>;
  /** Removes the files, also those that a killed process has left. */
  close(): void;
}

/**
 * A new file makes systemd scan all its directories, which takes ten times as long as a trial. So units are tried in batches, and
 * the first file of a batch stays, empty, for the next. systemd forgets an idle unit at once, and reads that file anew.
 *
 * @param directory One of systemd's that is in memory.
 * @param stem Begins the names of this store's files there.
 */
export function openTrials(directory: string, stem: string, manager: Manager): Trials {
  const tryAll = batched(async (units: readonly Unit[]) => {
    const files = units.map(({ name, text }, at) => ({ name: stem + at + extname(name), text }));
    try {
      for (const { name, text } of files) writeFileSync(join(directory, name), text);
      const errors = await manager.loadErrors(files.map(({ name }) => name));
      return new Map(units.map((unit, at) => [unit, errors[at]]));
    } finally {
      for (const [at, { name }] of files.entries())
        if (at === 0) writeFileSync(join(directory, name), "");
        else rmSync(join(directory, name), { force: true });
    }
  });
  return {
    async try(unit) {
      const errors = await tryAll(unit).catch((error: unknown) => {
        throw fileError(error, `try units in ${directory}`);
      });
      const error = errors.get(unit)?.replace(new RegExp(`${stem}\\d+\\.\\w+`), unit.name);
      if (error) refuse("spec", `is refused by systemd, whose journal has details: ${error}`);
    },
    close() {
      for (const name of globSync(`${stem}*`, { cwd: directory })) rmSync(join(directory, name));
    },
  };
}
