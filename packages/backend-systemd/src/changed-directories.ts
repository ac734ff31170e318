/**
 * Makes changes of unit files and links durable, so that a boot after a power loss starts what the
 * store has. A write does not wait for that, because its record is durable already, and one more
 * fsync for each would slow a large apply down.
 */

import { syncDirectory } from "@engenho/sdk/internal";
import { batched } from "./batched.ts";

/** How long changes gather before they are synced. */
const delayMs = 100;

export class ChangedDirectories {
  readonly #paths = new Set<string>();
  #timer: NodeJS.Timeout | undefined;

  /** Call this after an entry of the directory has been created, replaced or removed. */
  add(path: string): void {
    this.#paths.add(path);
    // What fails here is tried again, at the latest when the store closes.
    this.#timer ??= setTimeout(() => void this.sync().catch(() => undefined), delayMs);
  }

  /** Resolves when every change before this call is durable. */
  readonly sync: () => Promise<void> = batched<void, void>(async () => {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const path of Array.from(this.#paths)) {
      this.#paths.delete(path);
      // A directory is removed with its last entry.
      await syncDirectory(path, ["ENOENT", "EINVAL"]).catch((error: unknown) => {
        this.#paths.add(path);
        throw error;
      });
    }
  });
}
