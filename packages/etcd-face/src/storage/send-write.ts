/** The store calls that write one key. */

import { BackendError, type Revision, type StoreBackend, type WriteOptions } from "@engenho/sdk";
import { sharesBytes } from "@engenho/sdk/internal";
import type { KeyValue } from "../protocol/messages.ts";
import { hasPreconditions } from "./check-store.ts";
import type { Home } from "./homes.ts";
import { findResource } from "./read-resource.ts";
import { encodeKey } from "./stored-key.ts";

/** A revision that no resource has. */
const unknownRevision = "unknown" as Revision;

/** Writes resources only if they are as the face last saw them, where the store can check that. */
export class Sender {
  readonly #store: StoreBackend;
  readonly #isConditional: boolean;

  constructor(store: StoreBackend) {
    this.#store = store;
    this.#isConditional = hasPreconditions(store);
  }

  async put(home: Home, envelope: Uint8Array): Promise<void> {
    const options: WriteOptions & { readonly [sharesBytes]: true } = this.#isConditional
      ? { ifRevision: home.revision ?? "absent", [sharesBytes]: true }
      : { [sharesBytes]: true };
    home.revision = (await this.#store.apply("native", envelope, options)).revision;
  }

  async delete(home: Home): Promise<void> {
    // A delete that was overtaken has nothing left to do at its second attempt.
    if (home.revision === undefined) return;
    await this.#store.delete(home.ref, this.#isConditional ? { ifRevision: home.revision } : {});
    home.revision = undefined;
  }

  /**
   * Makes the store hold the published version again, after a write that may have happened. Reading
   * is not enough: a read may come from a stale cache, which the SDK corrects only before a write.
   *
   * @param confirmOwner Runs between the read and the conditional write, so that no write of a
   *   newer face is undone.
   */
  async undo(
    home: Home,
    published: KeyValue | undefined,
    confirmOwner: () => Promise<unknown>,
  ): Promise<void> {
    home.revision = (await findResource(this.#store, home.ref))?.revision;
    await confirmOwner();
    if (published !== undefined) {
      await this.put(home, encodeKey(home.ref, published, home.format).envelope);
      return;
    }
    home.revision ??= unknownRevision;
    try {
      await this.delete(home);
    } catch (error) {
      if (!BackendError.is(error, "not_found")) throw error;
      home.revision = undefined;
    }
  }
}
