/**
 * A recording keeps its declarations in one compressed file, so that a search of the repository
 * does not find old copies of every type.
 */

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";

const fileName = "types.json.gz";

/** @param files The text of each file, by its path below `node_modules`. */
export function packTypes(recording: string, files: ReadonlyMap<string, string>): void {
  writeFileSync(join(recording, fileName), gzipSync(JSON.stringify(Object.fromEntries(files))));
}

export function unpackTypes(recording: string, target: string): void {
  const json = gunzipSync(readFileSync(join(recording, fileName))).toString();
  for (const [name, text] of Object.entries<string>(JSON.parse(json))) {
    const path = join(target, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
}
