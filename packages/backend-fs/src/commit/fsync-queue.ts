/**
 * Fsyncs files that this store did not write. Requests that arrive during one batch form the next
 * batch.
 */

import { posix } from "node:path";
import { mapLimited } from "@engenho/sdk/internal";
import type { DurableTree } from "../durable-tree.ts";

interface Waiting {
  readonly path: string;
  readonly done: PromiseWithResolvers<void>;
}

const filesAtOnce = 16;

/** The queue of pending fsyncs for one tree. */
export class FsyncQueue {
  readonly #tree: DurableTree;
  #waiting: Waiting[] = [];
  #isWorking = false;

  constructor(tree: DurableTree) {
    this.#tree = tree;
  }

  /** Resolves when the file and all directory entries leading to it are durable. */
  add(path: string): Promise<void> {
    const done = Promise.withResolvers<void>();
    this.#waiting.push({ path, done });
    if (!this.#isWorking) void this.#work();
    return done.promise;
  }

  async #work(): Promise<void> {
    this.#isWorking = true;
    while (this.#waiting.length > 0) {
      const batch = this.#waiting;
      this.#waiting = [];
      await this.#confirm(batch);
    }
    this.#isWorking = false;
  }

  async #confirm(batch: readonly Waiting[]): Promise<void> {
    const synced: Waiting[] = [];
    await mapLimited(batch, filesAtOnce, async (waiting) => {
      try {
        await this.#tree.syncFile(waiting.path);
        synced.push(waiting);
      } catch (error) {
        waiting.done.reject(error);
      }
    });
    try {
      await this.#tree.syncDirectories(directoriesAbove(synced));
      for (const { done } of synced) done.resolve();
    } catch (error) {
      for (const { done } of synced) done.reject(error);
    }
  }
}

/** All ancestor directories of the files, including the root. */
function directoriesAbove(files: readonly Waiting[]): ReadonlySet<string> {
  const directories = new Set<string>();
  for (const { path } of files) {
    let directory = path;
    do {
      directory = posix.dirname(directory);
      directories.add(directory);
    } while (directory !== ".");
  }
  return directories;
}
