/** Files that the programs of a resource read. Only root gets to them from outside, since secrets are among them. */

import { chmod, mkdir, readdir, readFile, rm } from "node:fs/promises";
import { join, relative } from "node:path";
import { replaceFile } from "@engenho/sdk/files";

/** Where programs find them: in a directory for each resource. */
export const dataDirectory = "/var/lib/engenho/pods";

/**
 * Makes these all that is there, each old or new at every instant. A path that ends in a slash is a directory. Programs of
 * any user can read them, whatever the umask is.
 */
export async function writeData(
  place: string,
  files: ReadonlyMap<string, Uint8Array>,
): Promise<void> {
  await mkdir(place, { recursive: true, mode: 0o700 });
  for (const [path, bytes] of files) {
    const target = join(place, path);
    if (path.endsWith("/")) {
      await mkdir(target, { recursive: true });
      await chmod(target, 0o755);
    } else if ((await readFile(target).catch(() => undefined))?.equals(bytes) !== true)
      await replaceFile(target, bytes, { mode: 0o644 });
  }
  for (const found of await readdir(place, { recursive: true, withFileTypes: true })) {
    const path = join(found.parentPath, found.name);
    if (found.isFile() && !files.has(relative(place, path))) await rm(path);
  }
}
