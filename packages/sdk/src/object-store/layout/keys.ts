/** The names of a store's objects, and what a list of them says. docs/formats.md has the layout. */

export const formatKey = "engenho-format";

/**
 * How many commit ids a state remembers. With them, a writer that was paused learns whether its
 * commit was part of the log, even after a clean-up.
 */
export const historyLength = 1_024;

/** The whole store at one position. */
export interface CheckpointKey {
  readonly key: string;
  readonly position: number;
  /** The commits up to this position may be removed. */
  readonly floor: number;
}

/** A writer's request that the others let it commit. */
export interface WaitingKey {
  readonly key: string;
  /** The id that its commit will have. */
  readonly id: string;
  /** How long the others should wait for it, in milliseconds. */
  readonly waitMs: number;
}

/** An object that belongs to a position. */
interface NumberedKey {
  readonly key: string;
  readonly position: number;
  readonly isCommit: boolean;
}

const numberedPattern = /^(\d{16})\.(?:(commit)|checkpoint-(\d{16})|part-[\da-f]{16}-\d+)$/;
const waitingPattern = /^waiting-(\d{16})-([\da-f]{16})-(\d{1,5})$/;

/** Every key of this position or a later one sorts after the result. */
export function prefixOf(position: number): string {
  return `${position}`.padStart(16, "0");
}

export function commitKey(position: number): string {
  return `${prefixOf(position)}.commit`;
}

export function checkpointKey(position: number, floor: number): string {
  return `${prefixOf(position)}.checkpoint-${prefixOf(floor)}`;
}

export function partKey(position: number, id: string, index: number): string {
  return `${prefixOf(position)}.part-${id}-${index}`;
}

/** @param since The position at which the writer asked. Earlier requests sort first. */
export function waitingKey(since: number, id: string, waitMs: number): string {
  return `waiting-${prefixOf(since)}-${id}-${waitMs}`;
}

/**
 * The objects from some position on. Keys of any other form are not this store's, and are left
 * alone.
 */
export class Listing {
  readonly hasFormat: boolean;
  /** The number of keys that are not this store's. */
  readonly foreignKeys: number;
  readonly numbered: NumberedKey[] = [];
  readonly waiting: WaitingKey[] = [];
  /** The keys of requests that are too old for any state to remember whether they were served. */
  readonly expiredRequests: string[] = [];
  readonly #floors = new Set<number>();
  /** The keys of all checkpoints, oldest first. */
  readonly checkpointKeys: string[] = [];
  /** The newest checkpoint. */
  readonly checkpoint: CheckpointKey | undefined;
  /**
   * Commits up to this position may have been removed. A paused writer may have created one of
   * them again, so their content means nothing.
   */
  readonly floor: number = 0;
  /** The position of the last commit or checkpoint. */
  readonly last: number = 0;

  /** @param keys In ascending order. */
  constructor(keys: readonly string[]) {
    this.hasFormat = keys.includes(formatKey);
    for (const key of keys) {
      const [, since, id, waitMs] = waitingPattern.exec(key) ?? [];
      // These keys sort after all numbered ones, so `last` is final.
      if (id !== undefined && Number(since) + historyLength <= this.last)
        this.expiredRequests.push(key);
      else if (id !== undefined) this.waiting.push({ key, id, waitMs: Number(waitMs) });
      const [, digits, commit, floor] = numberedPattern.exec(key) ?? [];
      if (digits === undefined) continue;
      const position = Number(digits);
      this.numbered.push({ key, position, isCommit: commit !== undefined });
      if (commit !== undefined || floor !== undefined) this.last = position;
      if (floor === undefined) continue;
      this.checkpoint = { key, position, floor: Number(floor) };
      this.checkpointKeys.push(key);
      this.#floors.add(Number(floor));
      this.floor = Math.max(this.floor, Number(floor));
    }
    const ofLog = this.numbered.length + this.waiting.length + this.expiredRequests.length;
    this.foreignKeys = keys.length - ofLog - (this.hasFormat ? 1 : 0);
  }

  /** The position of the first commit after this position. */
  commitAfter(position: number): number | undefined {
    return this.numbered.find((one) => one.isCommit && one.position > position)?.position;
  }

  /** In a list of all objects: whether a commit after the checkpoint and before this is missing. */
  hasGapBefore(position: number): boolean {
    const start = this.checkpoint?.position ?? 0;
    const between = this.numbered.filter(
      (one) => one.isCommit && one.position > start && one.position < position,
    );
    return between.length < position - start - 1;
  }

  /** Whether the log has, or once had, a commit at this position. */
  reaches(position: number): boolean {
    if (position === 0 || position <= (this.checkpoint?.position ?? 0)) return true;
    return this.numbered.some((one) => one.isCommit && one.position === position);
  }

  /** In a list of all objects: how many checkpoints still have the last commit that they cover. */
  unfinishedCleanUps(): number {
    return this.numbered.filter(({ isCommit, position }) => isCommit && this.#floors.has(position))
      .length;
  }

  /**
   * The keys that a checkpoint with this floor makes unnecessary. A checkpoint at the floor stays.
   */
  coveredBy(floor: number): string[] {
    return this.numbered
      .filter(({ position, isCommit }) => position < floor || (isCommit && position === floor))
      .map(({ key }) => key);
  }
}
