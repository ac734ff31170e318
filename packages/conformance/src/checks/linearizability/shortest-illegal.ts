/**
 * Deterministically minimises an illegal history: first to its shortest illegal prefix, then by
 * dropping operations.
 *
 * Simply dropping a write could make a legal history illegal, because a read may show its value.
 * Each step therefore weakens the history in a way that keeps legal histories legal: pending calls
 * get an unknown outcome, omitted writes may have been made by other clients, a later start begins
 * in an unknown state, and writes become optional. Whatever remains illegal is illegal for the same
 * reason as the whole history.
 */

import { prefixLength } from "../prefix-length.ts";
import {
  byCall,
  isChange,
  isOptional,
  isVoid,
  type Operation,
  revisionsSeen,
  withoutResult,
} from "./operation.ts";
import { absent, anything } from "./resource-model.ts";
import { searchOrder, type SearchOptions } from "./search.ts";

/**
 * The step limit of each search while shortening a history. If it is too low, the result is only
 * longer than needed.
 */
export const shorteningSteps = 20_000;

/** A minimal illegal history. */
export interface IllegalHistory {
  /** The contradicting operations and the writes whose values they show, by call time. */
  readonly operations: readonly Operation[];
  /** How many operations of the resource were left out. */
  readonly omitted: number;
  /** Whether it is illegal only because the resource did not exist at the start. */
  readonly startsEmpty: boolean;
  /** The number of search steps used. */
  readonly steps: number;
}

/**
 * Shortens the illegal history of one resource; each of its searches has at most `maxSteps` steps.
 */
export function shortestIllegal(
  operations: readonly Operation[],
  maxSteps: number,
): IllegalHistory {
  return new Shortening(operations, maxSteps).run();
}

/** The operation with whose return the illegal history of one resource became illegal. */
export function firstImpossible(operations: readonly Operation[]): Operation | undefined {
  const prefix = new Shortening(operations, shorteningSteps).shortestPrefix();
  return definiteOf(prefix).toSorted((a, b) => b.return - a.return)[0];
}

type Start = Omit<SearchOptions, "maxSteps">;

class Shortening {
  readonly #all: readonly Operation[];
  readonly #maxSteps: number;
  #steps = 0;

  constructor(operations: readonly Operation[], maxSteps: number) {
    this.#all = operations.filter((each) => !isVoid(each)).sort(byCall);
    this.#maxSteps = maxSteps;
  }

  run(): IllegalHistory {
    const prefix = this.shortestPrefix();
    const contradiction = this.#contradiction(prefix);
    const startsEmpty =
      contradiction === undefined && !this.#isIllegal(prefix, { initial: anything });
    const needed =
      contradiction ??
      (startsEmpty
        ? this.#neededOf(prefix, { initial: absent })
        : this.#neededOf(this.#latestBeginning(prefix), { initial: anything }));
    const operations = this.#withOrigins(needed);
    const omitted = this.#all.length - operations.length;
    return { operations, omitted, startsEmpty, steps: this.#steps };
  }

  shortestPrefix(): readonly Operation[] {
    const ends = definiteOf(this.#all)
      .map((each) => each.return)
      .sort((a, b) => b - a);
    const illegal = prefixLength(ends, (position) =>
      this.#isIllegal(upTo(this.#all, position), { initial: absent }),
    );
    const end = ends[illegal - 1];
    return end === undefined ? this.#all : upTo(this.#all, end);
  }

  /** Operations that contradict each other regardless of any other writes between them. */
  #contradiction(prefix: readonly Operation[]): readonly Operation[] | undefined {
    const start = { initial: anything, withOthers: true };
    const definite = definiteOf(prefix);
    if (!this.#isIllegal(definite, start)) return undefined;
    return thin(readsFirst(definite), (kept) => this.#isIllegal(kept, start));
  }

  #latestBeginning(prefix: readonly Operation[]): readonly Operation[] {
    const calls = prefix.map(({ call }) => call);
    const illegal = prefixLength(calls, (position) =>
      this.#isIllegal(from(prefix, position), { initial: anything }),
    );
    const start = calls[illegal - 1];
    return start === undefined ? prefix : from(prefix, start);
  }

  /** The operations that are needed if every other write is optional. */
  #neededOf(window: readonly Operation[], start: Start): readonly Operation[] {
    return thin(readsFirst(definiteOf(window)), (kept) => {
      const isKept = new Set(kept);
      const weaker = window.flatMap((each) => {
        if (isKept.has(each) || isOptional(each)) return [each];
        return isChange(each) ? [withoutResult(each)] : [];
      });
      return this.#isIllegal(weaker, start);
    });
  }

  /**
   * Adds the writes whose bodies or revisions these operations show, so that the output can be
   * understood.
   */
  #withOrigins(needed: readonly Operation[]): readonly Operation[] {
    const revisions = new Set(needed.flatMap(revisionsSeen));
    const bodies = new Set(
      needed.flatMap(({ result }) => (result.type === "found" ? [result.body] : [])),
    );
    const isOrigin = ({ input, result }: Operation): boolean => {
      if (result.type === "created" || result.type === "replaced")
        return revisions.has(result.revision);
      return result.type === "unknown" && input.verb === "apply" && bodies.has(input.body);
    };
    const kept = new Set(needed);
    return this.#all.filter((each) => kept.has(each) || isOrigin(each));
  }

  #isIllegal(operations: readonly Operation[], start: Start): boolean {
    const { verdict, steps } = searchOrder(operations, { ...start, maxSteps: this.#maxSteps });
    this.#steps += steps;
    return verdict === "illegal";
  }
}

function definiteOf(operations: readonly Operation[]): readonly Operation[] {
  return operations.filter((each) => !isOptional(each));
}

/**
 * Puts reads first, so that they are dropped first. A write is more informative than the reads of
 * it.
 */
function readsFirst(operations: readonly Operation[]): readonly Operation[] {
  return [...operations.filter((each) => !isChange(each)), ...operations.filter(isChange)];
}

/**
 * Removes chunks of items, largest first, while the rest still suffice. `suffice` must be
 * monotonic.
 */
function thin<T>(items: readonly T[], suffice: (kept: readonly T[]) => boolean): readonly T[] {
  let kept = items;
  for (let size = items.length >> 1; size > 0; size >>= 1) {
    for (let start = 0; start < kept.length;) {
      const rest = kept.toSpliced(start, size);
      if (suffice(rest)) kept = rest;
      else start += size;
    }
  }
  return kept;
}

/** The history as known at time `end`. Calls that had not returned have an unknown outcome. */
function upTo(operations: readonly Operation[], end: number): readonly Operation[] {
  return operations
    .filter(({ call }) => call <= end)
    .map((each) =>
      each.return > end && !isOptional(each) ? { ...withoutResult(each), return: Infinity } : each,
    )
    .filter((each) => !isVoid(each));
}

/**
 * The history from time `start` on. Writes in flight then may have taken effect before or after it.
 */
function from(operations: readonly Operation[], start: number): readonly Operation[] {
  return operations
    .filter((each) => each.return >= start && (each.call >= start || isChange(each)))
    .map((each) => (each.call < start ? withoutResult(each) : each));
}
