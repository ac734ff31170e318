/**
 * The container runtime of a store. Each runtime has volumes of its own, so with another one, a
 * Pod would get empty claims. The store therefore records its runtime, and keeps to it.
 */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { BackendError } from "@engenho/sdk";
import { replaceFile } from "@engenho/sdk/files";
import { OperationQueue } from "../operations.ts";
import { chooseRuntime, type Runtime, type RuntimeName } from "./runtime.ts";

/** The options of the handle. */
export interface RequestedRuntime {
  readonly runtime?: RuntimeName | undefined;
  readonly pauseImage?: string | undefined;
}

/** The content of the file `_runtime`, in JSON. */
interface RuntimeRecord extends Runtime {
  /** Whether a Pod has ever had a claim. Its volume outlives the Pod. */
  readonly hasClaims: boolean;
}

export class StoreRuntime {
  /** The runtime of new Pods. */
  readonly runtime: Runtime;
  readonly #path: string;
  readonly #writes = new OperationQueue();
  /** Earlier releases let a store have Pods of both runtimes. Neither is the store's then. */
  readonly #isMixed: boolean;
  #record: RuntimeRecord | undefined;

  /**
   * Changes nothing.
   *
   * @param installed The runtimes of the store's Pods. Earlier releases recorded no other.
   * @throws BackendError `conflict` if the store has Pods or claims, and another runtime.
   */
  constructor(directory: string, requested: RequestedRuntime, installed: readonly Runtime[]) {
    this.#path = join(directory, "_runtime");
    this.#record = this.#read();
    this.#isMixed = new Set(installed.map(({ name }) => name)).size > 1;
    const isBound = installed.length > 0 || this.#record?.hasClaims === true;
    const isRecordCurrent = installed.every(({ name }) => name === this.#record?.name);
    const own = this.#isMixed ? undefined : isRecordCurrent ? this.#record : installed[0];
    const { runtime = own?.name, pauseImage = own?.pauseImage } = requested;
    if (isBound && own !== undefined && runtime !== own.name)
      throw new BackendError(
        "conflict",
        `this store's Pods and claims are in ${own.name}: leave out the option runtime. To change it, delete the Pods, copy the volumes of their claims, and remove ${this.#path}`,
        { outcome: "none" },
      );
    this.runtime = chooseRuntime(runtime, pauseImage);
  }

  /** Call this before a Pod is installed. */
  record(hasClaims: boolean): Promise<void> {
    return this.#writes.enqueue(this.#path, async () => {
      const record = { ...this.runtime, hasClaims: hasClaims || this.#record?.hasClaims === true };
      const text = JSON.stringify(record);
      if (this.#isMixed || text === JSON.stringify(this.#record)) return;
      await replaceFile(this.#path, Buffer.from(`${text}\n`));
      this.#record = record;
    });
  }

  #read(): RuntimeRecord | undefined {
    if (!existsSync(this.#path)) return undefined;
    try {
      const { name, pauseImage, hasClaims } = JSON.parse(readFileSync(this.#path, "utf8"));
      return { ...chooseRuntime(name, pauseImage), hasClaims: hasClaims === true };
    } catch (cause) {
      const reason = `${this.#path} cannot be read: remove it, and open the store with its runtime`;
      throw new BackendError("corrupt", reason, { cause });
    }
  }
}
