/** Removes the directories that deletes have emptied. */

import { posix } from "node:path";

/**
 * `rmdir` removes only an empty directory, and needs no fsync, because a crash at most brings that
 * back. But a write must not take a directory for durable that another write has just made again.
 * So no directory is removed while a write uses it, or used while it is being removed.
 */
export class DirectoryPruner {
  readonly #remove: (directory: string) => Promise<boolean>;
  /** The paths of each write in flight. */
  readonly #writes = new Set<readonly string[]>();
  readonly #candidates = new Set<string>();
  #removal: Promise<boolean> | undefined;
  #isDue = false;

  /** @param remove Resolves to whether the directory was removed, and never rejects. */
  constructor(remove: (directory: string) => Promise<boolean>) {
    this.#remove = remove;
  }

  /** Runs a write of these files. */
  async using<T>(paths: readonly string[], write: () => Promise<T>): Promise<T> {
    this.#writes.add(paths);
    try {
      // Every write waits for it, so that appends keep their order.
      if (this.#removal !== undefined) await this.#removal;
      return await write();
    } finally {
      this.#writes.delete(paths);
    }
  }

  /** Notes a directory that may be empty. Only those of kinds and namespaces are the store's. */
  suspect(directory: string): void {
    if (directory !== "." && directory.split("/").length <= 2) this.#candidates.add(directory);
  }

  /** A directory that is in use is left for a later call. Only one call works at a time. */
  async prune(): Promise<void> {
    this.#isDue = true;
    // A call that came meanwhile may have freed a directory that this one has skipped.
    while (this.#isDue && this.#removal === undefined) {
      this.#isDue = false;
      await this.#removeUnused();
    }
  }

  async #removeUnused(): Promise<void> {
    for (const directory of this.#candidates) {
      if ([...this.#writes].some((paths) => hasPathIn(directory, paths))) continue;
      this.#candidates.delete(directory);
      this.#removal = this.#remove(directory);
      if (await this.#removal) this.suspect(posix.dirname(directory));
      this.#removal = undefined;
    }
  }
}

function hasPathIn(directory: string, paths: readonly string[]): boolean {
  const prefix = `${directory}/`;
  return paths.some((path) => path.startsWith(prefix));
}
