/**
 * The one record that reserves revisions and names the active face. Its ceiling keeps revisions
 * from going back after deletes, which leave no trace, and after the clock was set back.
 */

import { randomUUID } from "node:crypto";
import {
  BackendError,
  decodeEnvelope,
  type Resource,
  type Revision,
  type StoreBackend,
} from "@engenho/sdk";
import { etcdRecordKinds } from "@engenho/sdk/internal";
import { hasPreconditions } from "./check-store.ts";
import { findResource } from "./read-resource.ts";

const ref = { kind: etcdRecordKinds.state, name: "state" };

/** An older face can change the record between a read and a write, but not often. */
const maxTakeOverAttempts = 5;

interface State {
  readonly ceiling: number;
  readonly owner: unknown;
}

export class StateRecord {
  readonly #store: StoreBackend;
  readonly #block: number;
  readonly #onLost: (error: BackendError) => void;
  readonly #owner = randomUUID();
  #ceiling = 0;
  /** The store's revision of the record as this face last wrote it. */
  #revision: Revision | undefined;
  #raising: Promise<void> | undefined;

  /**
   * @param block How many revisions one write reserves.
   * @param onLost Called when the record no longer names this face.
   */
  constructor(store: StoreBackend, block: number, onLost: (error: BackendError) => void) {
    this.#store = store;
    this.#block = block;
    this.#onLost = onLost;
  }

  /** The highest revision that may be used. */
  get ceiling(): number {
    return this.#ceiling;
  }

  /** Whether another process can open the store, and take it over. */
  get isShared(): boolean {
    return this.#store.capabilities.sharing === "shared";
  }

  /**
   * Names this face as the owner. Returns a revision that is at least `floor`, and that no earlier
   * face has used.
   */
  async takeOver(floor: number): Promise<number> {
    for (let attempt = 1; ; attempt++) {
      let found: Resource | undefined;
      try {
        found = await findResource(this.#store, ref);
      } catch (error) {
        if (!BackendError.is(error, "corrupt")) throw error;
        // No command can name this record, so no other program could repair it.
        await this.#write(floor + this.#block, undefined);
        return floor;
      }
      // A client that saw the ceiling resumes after it, and must be told that this is compacted.
      const start = Math.max(stateOf(found).ceiling + 2, floor);
      try {
        await this.#write(start + this.#block, found?.revision ?? "absent");
        return start;
      } catch (error) {
        if (!BackendError.is(error, "conflict") || attempt === maxTakeOverAttempts) throw error;
      }
    }
  }

  /** Reserves a block beyond the ceiling and beyond `used`. Concurrent callers share one write. */
  raise(used: number): Promise<void> {
    return (this.#raising ??= this.#raise(used).finally(() => {
      this.#raising = undefined;
    }));
  }

  /**
   * Proves that no other face had taken the store over when the call began.
   *
   * @throws BackendError `locked` if one has.
   */
  async confirm(): Promise<Resource | undefined> {
    const found = await findResource(this.#store, ref);
    if (!this.isShared || found?.revision === this.#revision) return found;
    if (stateOf(found).owner === this.#owner) return found;
    const reason = `another etcd face has taken over ${this.#store.name}, or a snapshot was restored to it: run only one face, and start it after a restore`;
    const error = new BackendError("locked", reason, { backend: this.#store.name });
    this.#onLost(error);
    throw error;
  }

  /** Writes the record again if a restore has replaced it. */
  async repair(used: number): Promise<void> {
    const { ceiling, owner } = stateOf(await this.confirm());
    if (ceiling < this.#ceiling || owner !== this.#owner) await this.raise(used);
  }

  async #raise(used: number): Promise<void> {
    const found = await this.confirm();
    const ceiling = Math.max(this.#ceiling, used, stateOf(found).ceiling) + this.#block;
    await this.#write(ceiling, found?.revision ?? "absent");
  }

  async #write(ceiling: number, ifRevision: Revision | "absent" | undefined): Promise<void> {
    const record = {
      apiVersion: "engenho.dev/v1",
      kind: "EtcdState",
      metadata: { name: ref.name },
      ceiling,
      owner: this.#owner,
    };
    const body = Buffer.from(JSON.stringify(record));
    const options = ifRevision !== undefined && hasPreconditions(this.#store) ? { ifRevision } : {};
    this.#revision = (await this.#store.apply("json", body, options)).revision;
    this.#ceiling = ceiling;
  }
}

/** A record that cannot be read counts as none. The clock still keeps revisions from going back. */
function stateOf(found: Resource | undefined): State {
  const none = { ceiling: 0, owner: undefined };
  if (found === undefined) return none;
  try {
    const state = JSON.parse(new TextDecoder().decode(decodeEnvelope(found.body).payload)) as State;
    return Number.isSafeInteger(state.ceiling) ? state : none;
  } catch {
    return none;
  }
}
