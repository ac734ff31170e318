/** The store calls that write one key. */

import { BackendError, type Revision, type StoreBackend, type WriteOptions } from "@engenho/sdk";
import { sharesBytes } from "@engenho/sdk/internal";
import type { KeyValue } from "../protocol/messages.ts";
import { hasPreconditions } from "./check-store.ts";
import type { Home } from "./homes.ts";
import { findResource } from "./read-resource.ts";
import { encodeKey } from "./stored-key.ts";

/** A revision that no resource has. */
export const unknownRevision: Revision = "unknown" as Revision;

/** The errors that a second attempt would get too. */
const lastingRefusals = new Set(["no_space", "permission_denied", "too_large"]);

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

  /**
   * Stores the resource's own value again, with other revisions. It gives up if the store refuses
   * for good, because a key in a full store must still be published before it can be deleted.
   */
  async renumber(home: Home, version: KeyValue): Promise<void> {
    try {
      await this.put(home, encodeKey(home.ref, version, home.format).envelope);
    } catch (error) {
      if (!BackendError.is(error) || !lastingRefusals.has(error.code)) throw error;
    }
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
   */
  async undo(home: Home, published: KeyValue | undefined): Promise<void> {
    home.revision = (await findResource(this.#store, home.ref))?.revision;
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
