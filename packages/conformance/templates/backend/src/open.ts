/** Opens a my-backend store. */

import { createBackend, type StoreBackend } from "@engenho/sdk";
import { createMyBackendDriver } from "./driver.ts";

/** Add what your system needs, such as a URL or a client. */
export interface MyBackendOptions {
  /** Which store to open: a directory, a key prefix or a schema. The Map ignores it. */
  readonly location?: string;
  /** The namespace of manifests that name none. */
  readonly defaultNamespace?: string;
}

/**
 * Opens the store. If opening fails, release every lock and connection before you throw. Stores
 * hold Secrets, so create files with mode 0o600 and directories with 0o700.
 *
 * Once a store outlives its handle, write a layout version into each new one. Read it first in
 * every open, and throw `unsupported` for a version that you do not know.
 *
 * @example
 * await using store = await openMyBackend();
 * await store.apply("yaml", manifest);
 */
export async function openMyBackend(options: MyBackendOptions = {}): Promise<StoreBackend> {
  return await createBackend(createMyBackendDriver(new Map()), {
    name: "my-backend",
    defaultNamespace: options.defaultNamespace,
    // What the backend guarantees. The suite tests each value.
    capabilities: {
      // What an acknowledged write survives: "none", "process" (a crash) or "power-loss".
      durability: "none",
      // Who else can open the same store:
      // - "private": no one, because each handle has its own store, as in memory.
      // - "exclusive": one handle at a time. While it is open, opening again must throw
      //   `new BackendError("locked", "it is open", { verb: "open" })`. A crash must release the
      //   lock at once, so tie it to the process or connection (flock, an advisory lock). A key
      //   with an expiry time does not do that.
      // - "shared": any number of handles. The driver then needs `changes` and `sync`.
      sharing: "private",
      // kinds: [{ kind: "Job" }], // if your system stores only certain kinds
    },
  });
}
