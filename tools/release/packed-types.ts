/**
 * The last release's declarations are in one compressed file, so that a search of the repository
 * does not find old copies of every type.
 */

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";

const fileName = "types.json.gz";

/** @param files The text of each file, by its path below `node_modules`. */
export function packTypes(programs: string, files: ReadonlyMap<string, string>): void {
  writeFileSync(join(programs, fileName), gzipSync(JSON.stringify(Object.fromEntries(files))));
}

export function unpackTypes(programs: string, target: string): void {
  const json = gunzipSync(readFileSync(join(programs, fileName))).toString();
  for (const [name, text] of Object.entries<string>(JSON.parse(json))) {
    const path = join(target, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
}
