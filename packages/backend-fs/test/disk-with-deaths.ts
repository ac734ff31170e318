/** A root on which successive processes crash at chosen steps, followed by a power loss. */

import { join } from "node:path";
import type { StoreBackend } from "@engenho/sdk";
import { onTestFinished } from "vitest";
import type { FsBackendOptions } from "../src/index.ts";
import { openFsBackend } from "../src/open-fs-backend.ts";
import { type Fault, ObservedOperations } from "./observed-operations.ts";
import { RecordedDisk } from "./recorded-disk.ts";
import { diskOver, makeDirectory } from "./support.ts";

/** One root on a recorded disk. */
export class DiskWithDeaths {
  readonly root: string;
  readonly #disk: RecordedDisk;

  constructor() {
    const place = makeDirectory();
    this.root = join(place, "store");
    this.#disk = new RecordedDisk(place);
  }

  /**
   * Opens the root and runs `use`, simulating a crash at the fault if one is given. Returns whether
   * it crashed.
   */
  async during(
    use: (backend: StoreBackend, arm: (fault: Fault) => void) => Promise<unknown>,
    fault?: Fault,
  ): Promise<boolean> {
    const observed = new ObservedOperations(this.#disk.operations);
    observed.arm(fault);
    try {
      const backend = await this.open({}, observed);
      try {
        await use(backend, (later) => observed.arm(later));
      } finally {
        await backend.close();
      }
    } catch (error) {
      if (!observed.isDead) throw error;
    }
    return observed.isDead;
  }

  /** Opens the root. The handle is closed at the end of the test. */
  async open(
    options: Omit<FsBackendOptions, "root"> = {},
    observed: ObservedOperations = new ObservedOperations(this.#disk.operations),
  ): Promise<StoreBackend> {
    const { root } = this;
    const backend = await openFsBackend({ root, ...options }, diskOver(observed.operations));
    onTestFinished(() => backend.close());
    return backend;
  }

  /** Writes a file as an external program would, without fsync. */
  async write(path: string, bytes: Uint8Array): Promise<void> {
    const { create, write, close, rename } = this.#disk.operations;
    const temporary = await create(join(this.root, "other"), 0o600);
    await write(temporary, bytes);
    await close(temporary);
    await rename(temporary.path, join(this.root, path));
  }

  /**
   * Returns a copy of the root as a power loss could leave it now. The seed decides what is lost.
   */
  losePower(seed: number): string {
    const survivors = makeDirectory();
    this.#disk.losePower(survivors, seed);
    return join(survivors, "store");
  }
}
