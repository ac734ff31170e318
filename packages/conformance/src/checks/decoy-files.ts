/** Files outside a store, which show whether a backend has followed a name to them. */

import { mkdirSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { listFiles } from "../stores/files/image.ts";

export const decoyFolder = "decoy-files";

export const pathAdvice = "never use a field of a reference as a path";

/** The name of the resource in references whose kind or namespace leads to a decoy. */
export const harmlessName = "harmless";

/**
 * Creates the files that usual layouts would give such references, so that a delete shows too.
 * Returns a function that tells whether they have changed.
 */
export function plantDecoy(directory: string, kind: string): () => boolean {
  const place = { directory, mark: decoyFolder };
  const paths = [
    "name",
    `namespace/${harmlessName}`,
    `namespace/${encodeURIComponent(kind)}/${harmlessName}`,
    `kind/${harmlessName}`,
    `kind/default/${harmlessName}`,
  ];
  for (const path of paths) {
    const file = join(directory, decoyFolder, path);
    mkdirSync(dirname(file), { recursive: true });
    for (const ending of ["", ".json"]) writeFileSync(file + ending, "decoy\n");
  }
  // A write in the same tick of the filesystem's clock would otherwise keep the time.
  const earlier = new Date(Date.now() - 60_000);
  for (const path of listFiles(place).keys()) utimesSync(join(directory, path), earlier, earlier);

  const state = (): string =>
    [...listFiles(place)].map(([path, { mtimeNs }]) => `${path} ${mtimeNs}`).join("\n");
  const planted = state();
  return () => state() !== planted;
}
