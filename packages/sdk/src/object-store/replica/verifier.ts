/** Asks whether the server still has a replica's state. */

import { BackendError } from "../../contract/index.ts";
import { HistoryGuard, type Reader } from "../client/history-guard.ts";
import { type CheckpointKey, commitKey, formatKey, Listing, prefixOf } from "../layout/keys.ts";
import type { LogState } from "./log-state.ts";
import { decodeObject, type StoredObject } from "../layout/object-codec.ts";
import type { Requests } from "../client/requests.ts";
import { idOfStray } from "./strays.ts";

/** What a Verifier uses of its Replica. */
interface Verified {
  readonly state: LogState;
  readonly quietMs: number;
  hasFailed: boolean;
}

const lostHistory = "the server no longer has the last commit, as after a failover; retry";

/**
 * A quiet handle verifies its last commit this often, in milliseconds. It waits longer after a
 * large one, to keep its downloads below 1 kB per second.
 */
const verifyMs = 10_000;
const verifiedBytesPerMs = 1;

/**
 * A bucket may be put back to an earlier state and refilled, which no list shows. Each commit names
 * the one before it, so the id of the state's last commit stands for its whole history.
 */
export class Verifier {
  /** The newest checkpoint in the replica's last list. */
  checkpoint: CheckpointKey | undefined;
  readonly #requests: Requests;
  readonly #replica: Verified;
  #verifyAt = 0;
  /** The epoch in which the server was last seen to have the state. */
  #checkedEpoch = 0;

  constructor(requests: Requests, replica: Verified) {
    this.#requests = requests;
    this.#replica = replica;
  }

  /** Whether it is time to verify the state although nothing has failed. */
  get isDue(): boolean {
    return this.#replica.quietMs >= verifyMs && this.#requests.now() >= this.#verifyAt;
  }

  /** A checkpoint of the lost state may be in progress. The new state has nothing to doubt yet. */
  noteRollback(): void {
    this.#requests.endEpoch();
    this.#checkedEpoch = this.#requests.epoch;
  }

  /** Returns the guard for a commit or checkpoint that is made from the current state. */
  guard(): HistoryGuard {
    const { state } = this.#replica;
    // Commits advance a state in place, so it stands for all its earlier positions.
    const condition = async (reader: Reader): Promise<string | undefined> =>
      (await this.#isOnServer(reader)) && this.#replica.state === state ? undefined : lostHistory;
    return new HistoryGuard(condition, this.#checkedEpoch);
  }

  /** Like `isStored`, but a failover can also lose the creation of an empty store. */
  async #isOnServer(reader: Reader): Promise<boolean> {
    if (this.#replica.state.position > 0) return await this.isStored(reader);
    return (await reader.get(formatKey)) !== undefined;
  }

  /** Commits that were read before a failure may have come from a server that is gone. */
  async hasOutlastedFailures(): Promise<boolean> {
    if (this.#checkedEpoch === this.#requests.epoch) return true;
    const epoch = await this.#requests.epochOf((reader) => this.#isOnServer(reader));
    if (epoch === undefined) return false;
    this.#checkedEpoch = epoch;
    return true;
  }

  /** Whether the log has the state's last commit. Damage is left to the readers that need it. */
  async isStored(reader: Reader): Promise<boolean> {
    const { position, id } = this.#replica.state;
    if (position === 0) return true;
    const idIn = async (checkpoint: CheckpointKey): Promise<string | undefined> => {
      const head = await this.#readHead(reader, checkpoint.key);
      const index = position - checkpoint.position - 1;
      return typeof head === "string" ? undefined : head.history.at(index);
    };
    // After a purge, only the checkpoint is left.
    if (this.checkpoint?.floor === position && (await idIn(this.checkpoint)) === id) return true;
    const commit = await this.#readHead(reader, commitKey(position));
    if (commit === "damaged") return true;
    if (commit !== "missing" && commit.id === id) return true;
    if (commit !== "missing" && idOfStray(this.#replica.state.idAt(position - 1), commit.id) === id)
      return await this.#keepsCommitAt(reader, position - 1);
    const { checkpoint, floor } = await listFrom(reader, position);
    // Above the floor, another commit means another history. The checkpoint's ids would say so too.
    if (checkpoint === undefined || (commit !== "missing" && floor < position)) return false;
    return ((await idIn(checkpoint)) ?? id) === id;
  }

  /** The commit before a stray one may have filled a gap, and then its writer takes it back. */
  async #keepsCommitAt(reader: Reader, position: number): Promise<boolean> {
    const [id, previous] = [
      this.#replica.state.idAt(position),
      this.#replica.state.idAt(position - 1),
    ];
    if (position === 0) return true;
    const commit = await this.#readHead(reader, commitKey(position));
    if (commit === "missing") return (await listFrom(reader, position)).floor >= position;
    return commit === "damaged" || commit.id === id || idOfStray(previous, commit.id) === id;
  }

  /** Reads a record without its parts. */
  async #readHead(reader: Reader, key: string): Promise<StoredObject | "missing" | "damaged"> {
    const bytes = await reader.get(key).catch((error: unknown) => {
      // The failure has also ended the epoch, so the next catch-up verifies the state in any case.
      this.#replica.hasFailed = true;
      throw error;
    });
    this.#verifyAt =
      this.#requests.now() + Math.max(verifyMs, (bytes?.length ?? 0) / verifiedBytesPerMs);
    try {
      return bytes === undefined ? "missing" : decodeObject(key, bytes);
    } catch (error) {
      if (BackendError.is(error, "corrupt")) return "damaged";
      throw error;
    }
  }
}

/** Lists from a position on, which shows whether the log still contains it. */
export async function listFrom(reader: Reader, position: number): Promise<Listing> {
  const list = async (): Promise<Listing> => new Listing(await reader.list(prefixOf(position)));
  const listing = await list();
  // Some servers assemble a page in steps, and can miss an object that is replaced meanwhile.
  return listing.reaches(position) ? listing : list();
}
