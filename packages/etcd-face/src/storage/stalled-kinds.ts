/** Remembers the kinds whose writes were overtaken, as when their part of a mix is frozen. */

/** More writes than this would only pile up in memory. */
const maxOverdueWrites = 256;

export class StalledKinds {
  /** The number of overtaken writes that the store has not answered yet. */
  readonly #overdue = new Map<string, number>();

  has(kind: string): boolean {
    return this.#overdue.has(kind);
  }

  /** Whether further writes of the kind should be refused. */
  isFull(kind: string): boolean {
    return (this.#overdue.get(kind) ?? 0) >= maxOverdueWrites;
  }

  overtaken(kind: string): void {
    this.#overdue.set(kind, (this.#overdue.get(kind) ?? 0) + 1);
  }

  /** A kind stays stalled after a failure, because its next write would probably hang too. */
  answered(kind: string, { wasOvertaken, isStored }: Answer): void {
    const before = this.#overdue.get(kind);
    if (before === undefined) return;
    const overdue = wasOvertaken ? before - 1 : before;
    if (overdue === 0 && isStored) this.#overdue.delete(kind);
    else this.#overdue.set(kind, overdue);
  }
}

interface Answer {
  readonly wasOvertaken: boolean;
  readonly isStored: boolean;
}
