/**
 * Notices entries that do not belong to the head. A tool that restores a backup fills the tables
 * one by one, and the log has no record of that.
 */

import { RollbackError } from "../backend/changes/rollback.ts";
import type { LogHead, Position, StoredEntry } from "../backend/index.ts";
import { unavailable } from "./errors.ts";
import type { Store } from "./head.ts";
import { commitOf, entryCountOf, integerOf, textOf } from "./rows.ts";
import type { Session } from "./session.ts";

/** A count reads the whole store, so the pause before the next one doubles each time. */
const firstPauseMs = 2_000;

/** What the last load has found. */
interface Loaded {
  readonly position: Position;
  /** The entries that were written up to that position. Writes can only make them fewer. */
  readonly olderEntries: number;
}

export class WholeStore {
  readonly #store: Store;
  #loaded: Loaded | undefined;
  #pauseMs = firstPauseMs;
  #nextCheckAt = Infinity;

  constructor(store: Store) {
    this.#store = store;
  }

  /**
   * Checks entries that were read between this head and the position `end`. It needs no statement
   * if they match the head.
   *
   * @throws BackendError `unavailable`
   */
  async checkLoad(
    session: Session,
    head: LogHead,
    entries: readonly StoredEntry[],
    end: Position,
  ): Promise<void> {
    const newer = entries.filter(({ revision }) => !isOlder(revision, head.position));
    const loaded = { position: head.position, olderEntries: entries.length - newer.length };
    // Both are normal if others have written during the load. An operator accepts either by
    // removing the count.
    if (entryCountOf(head.commitId) !== undefined) this.#checkNewer(newer, end);
    if (loaded.olderEntries !== (entryCountOf(head.commitId) ?? loaded.olderEntries)) {
      const { total, older, recorded = total } = await this.#count(session, loaded, head);
      if (total !== recorded) throw this.#mismatch(total, recorded);
      if (older > loaded.olderEntries) throw restoring("entries have appeared during the load");
    }
    this.#loaded = loaded;
    this.#pauseMs = firstPauseMs;
    this.#nextCheckAt = performance.now() + firstPauseMs;
  }

  /**
   * Looks for entries that have appeared since the load, if that is due. A head that an earlier
   * release has written has no count, so the load could not miss them.
   *
   * @throws RollbackError, which makes the handle reload.
   */
  async checkAgain(session: Session): Promise<void> {
    const loaded = this.#loaded;
    if (loaded === undefined || performance.now() < this.#nextCheckAt) return;
    this.#pauseMs *= 2;
    this.#nextCheckAt = performance.now() + this.#pauseMs;
    const { older } = await this.#count(session, loaded);
    if (older > loaded.olderEntries)
      throw new RollbackError("entries have appeared without a write, as in a restore of a backup");
  }

  /** A write has found this revision instead of the one that it expected. */
  conflicted(revision: string): void {
    if (this.#loaded === undefined || !isOlder(revision, this.#loaded.position)) return;
    // The load should have shown that entry.
    this.#nextCheckAt = 0;
    this.#pauseMs = firstPauseMs;
  }

  /**
   * Returns the number of entries at a locked head, and counts them if the head has no count. It
   * returns undefined for such a head before the first load.
   */
  async entriesAt(session: Session, head: LogHead): Promise<number | undefined> {
    const recorded = entryCountOf(head.commitId);
    if (recorded !== undefined || this.#loaded === undefined) return recorded;
    return (await this.#count(session, this.#loaded)).total;
  }

  #checkNewer(entries: readonly StoredEntry[], end: Position): void {
    if (entries.some(({ revision }) => (commitOf(revision)?.position ?? end) > end))
      throw this.#refusal("some entries are newer than the store's last write");
  }

  /** One statement, so that the counts and the head belong to the same instant. */
  async #count(session: Session, loaded: Loaded, head?: LogHead): Promise<Counts> {
    const { id } = this.#store;
    const [row] = await session.select(
      `SELECT commit_id, total, older FROM engenho_sql_stores, (
         SELECT COUNT(*) AS total, COUNT(CASE WHEN revision < ? THEN 1 END) AS older
         FROM engenho_sql_entries WHERE store_id = ?) AS counts
       WHERE store_id = ?`,
      [String(loaded.position + 1n), id, id],
      // A millisecond for each entry.
      entryCountOf(head?.commitId) ?? loaded.olderEntries,
    );
    if (row === undefined) throw restoring("the store's row has disappeared");
    return {
      total: Number(integerOf(row, "total")),
      older: Number(integerOf(row, "older")),
      recorded: entryCountOf(textOf(row, "commit_id")),
    };
  }

  #mismatch(total: number, recorded: number): Error {
    const problem =
      total < recorded
        ? `the database has only ${total} of the store's ${recorded} entries`
        : `the database has ${total} entries of a store that had ${recorded} at its last write`;
    return this.#refusal(problem);
  }

  #refusal(problem: string): Error {
    const accept = `UPDATE engenho_sql_stores SET commit_id = SUBSTR(commit_id, 1, 24) WHERE store_id = '${this.#store.id}'`;
    return unavailable(
      `${problem}: finish the restore of its backup; only if that has finished, or if you have changed the entries in SQL, run ${accept}`,
    );
  }
}

interface Counts {
  readonly total: number;
  readonly older: number;
  /** What the head says. */
  readonly recorded: number | undefined;
}

/** Compares text, as the server does in a count. A revision starts with its position. */
function isOlder(revision: string | undefined, position: Position): boolean {
  return (revision ?? "") < String(position + 1n);
}

function restoring(problem: string): Error {
  return unavailable(`${problem}: let the restore of the database's backup finish`);
}
