/** Watches the directories of a tree with inotify. Events may be incomplete. */

import { type FSWatcher, watch } from "node:fs";
import { join } from "node:path";

/** The callbacks of a {@link TreeWatcher}. */
export interface TreeListener {
  /** The entry at this path was created, modified, renamed or removed. */
  readonly onChange: (path: string) => void;
  /** Something changed, but the path is unknown. */
  readonly onUnknownChange: () => void;
}

/** Watches each directory separately, because Node's recursive mode would watch every file. */
export class TreeWatcher {
  readonly #root: string;
  readonly #listener: TreeListener;
  readonly #watchers = new Map<string, FSWatcher>();
  #lastError: string | null = null;

  constructor(root: string, listener: TreeListener) {
    this.#root = root;
    this.#listener = listener;
  }

  /** The number of watched directories, and the last error from a watch. */
  get status(): { readonly directories: number; readonly lastError: string | null } {
    return { directories: this.#watchers.size, lastError: this.#lastError };
  }

  /** Watches exactly these directories. The root is "". */
  follow(directories: ReadonlySet<string>): void {
    for (const directory of this.#watchers.keys()) {
      if (!directories.has(directory)) this.#forget(directory);
    }
    for (const directory of directories) {
      if (!this.#watchers.has(directory)) this.#watch(directory);
    }
  }

  /** Whether it watches this directory. */
  has(directory: string): boolean {
    return this.#watchers.has(directory);
  }

  /** Stops watching a directory and its descendants. */
  forget(directory: string): void {
    for (const each of [...this.#watchers.keys()])
      if (each === directory || each.startsWith(`${directory}/`)) this.#forget(each);
  }

  close(): void {
    for (const directory of [...this.#watchers.keys()]) this.#forget(directory);
  }

  #watch(directory: string): void {
    try {
      const watcher = watch(join(this.#root, directory), { persistent: false });
      watcher.on("change", (_, name) => {
        if (typeof name !== "string") this.#listener.onUnknownChange();
        else this.#listener.onChange(directory === "" ? name : `${directory}/${name}`);
      });
      watcher.on("error", (error) => {
        this.#lose(directory, error);
        this.#listener.onUnknownChange();
      });
      this.#watchers.set(directory, watcher);
    } catch (error) {
      this.#lose(directory, error); // ENOSPC means no inotify watches are left; full scans still work
    }
  }

  #lose(directory: string, error: unknown): void {
    this.#lastError = error instanceof Error ? error.message : String(error);
    this.#forget(directory);
  }

  #forget(directory: string): void {
    this.#watchers.get(directory)?.close();
    this.#watchers.delete(directory);
  }
}
