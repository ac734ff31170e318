/** Takes back a handle's own commit if it has landed in a gap or behind one. */

import { removeFromGap } from "./gaps.ts";
import type { LogState } from "./log-state.ts";
import type { StoredRecord } from "../layout/records.ts";
import type { Requests } from "../client/requests.ts";

/** A handle's last commit, until the log has decided on it. That may be after its write failed. */
export class PendingCommit {
  readonly #requests: Requests;
  #commit: StoredRecord | undefined;
  /** This handle's last commit that the state has passed as a stray one. */
  #stray: StoredRecord | undefined;

  constructor(requests: Requests) {
    this.#requests = requests;
  }

  /** Call this before the commit is sent. */
  begin(commit: StoredRecord): void {
    this.#commit = commit;
  }

  /** The log has decided on all commits up to this position. */
  settle(position: number): void {
    if (this.#commit !== undefined && this.#commit.position <= position) this.#commit = undefined;
  }

  /**
   * Whether the commit is followed by damage, or by another history.
   *
   * @param commits Those that follow the state.
   * @param endsInDamage Whether the commit after them could not be read.
   */
  isDeadEnd(state: LogState, commits: readonly StoredRecord[], endsInDamage: boolean): boolean {
    if (this.#commit === undefined) return false;
    const { id, history } = this.#commit;
    const index = commits.findIndex((commit) => commit.id === id);
    if (index === -1 && state.id !== id) return false;
    // A stray one holds its position, and the next commit refers to it by another id.
    const previous = commits[index - 1] ?? state;
    if (index >= 0 && history.at(-1) !== previous.id) return false;
    const next = commits[index + 1];
    return next === undefined ? endsInDamage : next.history.at(-1) !== id;
  }

  /** The state has passed a stray commit of any handle. */
  noteStray(commit: StoredRecord): void {
    if (commit.id === this.#commit?.id) this.#stray = { ...commit, changes: [] };
  }

  /**
   * Removes this handle's stray commit if it is the last of the log, and a gap has opened before
   * it. To the writer of the commit before, it looks as if that one had filled a gap.
   */
  async withdrawStray(last: number): Promise<boolean> {
    if (this.#stray?.position !== last) return false;
    return await removeFromGap(this.#requests, this.#stray, true);
  }

  /** Removes the commit if it lies in a gap or behind one, and returns whether it did. */
  async withdraw({ isStray }: { readonly isStray: boolean }): Promise<boolean> {
    return (
      this.#commit !== undefined && (await removeFromGap(this.#requests, this.#commit, isStray))
    );
  }
}
