/** The files that a resource's programs read. They can contain secrets, so on the host only root can access them. */

import { chmod, mkdir, readdir, readFile, rm } from "node:fs/promises";
import { join, relative } from "node:path";
import { replaceFile } from "@engenho/sdk/files";

/** Contains one directory for each resource. */
export const dataDirectory = "/var/lib/engenho/pods";

/**
 * Makes the directory contain exactly these files, replacing each one atomically. A path that ends in a slash is a
 * subdirectory. Inside a container, any user can read the files, whatever this process's umask is.
 */
export async function writeData(
  directory: string,
  files: ReadonlyMap<string, Uint8Array>,
): Promise<void> {
  await mkdir(directory, { recursive: true, mode: 0o700 });
  for (const [path, bytes] of files) {
    const target = join(directory, path);
    if (path.endsWith("/")) {
      await mkdir(target, { recursive: true });
      await chmod(target, 0o755);
      continue;
    }
    const current = await readFile(target).catch(() => undefined);
    if (current?.equals(bytes) !== true) await replaceFile(target, bytes, { mode: 0o644 });
  }
  for (const entry of await readdir(directory, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    if (entry.isFile() && !files.has(relative(directory, path))) await rm(path);
  }
}
