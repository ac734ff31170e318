/**
 * Writes the files that a Pod reads. They can contain secrets, so only root can enter the Pod's
 * directory on the host.
 */

import { chmod, chown, mkdir, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { replaceFile } from "@engenho/sdk/files";
import { parentsOf } from "./spec/file-sources.ts";

export interface DataFile {
  readonly bytes: Uint8Array;
  readonly mode: number;
}

/** A subdirectory of a Pod's directory. */
export interface DataDirectory {
  readonly name: string;
  /** By relative path. */
  readonly files: ReadonlyMap<string, DataFile>;
  /** The group that owns the files. Default: this process's. */
  readonly group?: number | undefined;
  /** Mount points. Removing one would detach the mount from the running container. */
  readonly kept?: readonly string[];
}

/**
 * Makes the subdirectory contain exactly these files, replacing each one atomically. Modes do not
 * depend on the umask.
 */
export async function writeData(
  podDirectory: string,
  { name, files, group, kept = [] }: DataDirectory,
): Promise<void> {
  await mkdir(podDirectory, { recursive: true, mode: 0o700 });
  const directory = join(podDirectory, name);
  await mkdir(directory, { recursive: true });

  const directories = new Set([...files.keys(), ...kept].flatMap(parentsOf));
  for (const entry of await readdir(directory, { recursive: true, withFileTypes: true })) {
    const path = relative(directory, join(entry.parentPath, entry.name));
    // The script creates an empty directory for a subPath that has no file, and it may be mounted.
    const isWanted = entry.isDirectory() ? !files.has(path) : files.has(path);
    if (!isWanted && !kept.includes(path))
      await rm(join(directory, path), { recursive: true, force: true });
  }

  for (const path of ["", ...directories]) {
    await mkdir(join(directory, path), { recursive: true });
    await chmod(join(directory, path), 0o755);
    if (group !== undefined) await chown(join(directory, path), -1, group);
  }
  for (const [path, { bytes, mode }] of files) {
    const target = join(directory, path);
    const current = await readFile(target).catch(() => undefined);
    const isCurrent =
      current?.equals(bytes) === true && ((await stat(target)).mode & 0o777) === mode;
    // Replacing a mount point would detach the mount, so such a file is overwritten in place.
    if (!isCurrent && current !== undefined && kept.includes(path)) await writeFile(target, bytes);
    else if (!isCurrent) await replaceFile(target, bytes, { mode });
    if (group !== undefined) await chown(target, -1, group);
  }
}
