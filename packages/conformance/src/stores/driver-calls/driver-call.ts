/** The record of one call that reached the author's code. */

import type { ResourceRef } from "@engenho/sdk";
import type { Content } from "./content.ts";

/** A resource or object that a call wrote or returned. */
export interface Item {
  readonly key: string;
  /** Objects have none. One that a driver returned may be malformed. */
  readonly ref?: ResourceRef;
  /** Missing for a removal, and for a key that was not found. */
  readonly content?: Content;
  readonly revision?: unknown;
}

/** The scalar fields of a result. */
export interface Reply {
  readonly position?: bigint | undefined;
  readonly previous?: bigint | undefined;
  readonly commitId?: unknown;
  readonly previousCommitId?: unknown;
  readonly revision?: unknown;
  readonly replaced?: unknown;
  /** Set if a write returned the text `conflict`, which only `batchWrites` understands. */
  readonly isConflictText?: true;
  /** What `create` returned. */
  readonly created?: unknown;
  /** What `list` returned. */
  readonly keys?: readonly string[];
  readonly more?: boolean;
  /** The first object that `load` could not read. */
  readonly damage?: string | undefined;
}

/** An event of `changes`, or a record of `readAfter`. */
export interface LogEvent extends Reply {
  readonly position: bigint;
  readonly time: number;
  readonly items: readonly Item[];
}

/** The fields of one request to a driver program and of its response, with entries as a count. */
export interface Page {
  readonly request: object;
  response?: object;
}

/** One driver or object store. */
export interface Handle {
  /** Whether it has `changes`, and so must check `expected` and return positions. */
  isFollowed: boolean;
  /** Whether `withPolling` supplies its `changes` and `sync`. */
  isPolled: boolean;
  isObjectStore: boolean;
  isClosing: boolean;
  /** Set for a SQL plugin: the latest calls of its `connect` and `query`. */
  sqlCalls?: DriverCall[];
}

/** A call of `query`, without any value. */
export interface Statement {
  /** The start of its text, without literals. */
  readonly sql: string;
  /** The types of its values, such as `2 strings, a Buffer of 120 bytes`. */
  readonly values: string;
  /** The number of rows and the size of their bytes, if it returned any. */
  rows?: string;
  /** Whether its values or rows have bytes. */
  hasBytes: boolean;
}

/** A call of a method, or something that the suite did to the store. */
export interface DriverCall {
  readonly method: string;
  /** Missing for what the suite did: an open, a hook or a fault. */
  readonly handle?: Handle;
  /** Logical time. A call that is in flight ends at Infinity. */
  readonly start: number;
  end: number;
  /** When it began, by `performance.now`. */
  readonly startedMs: number;
  /** What it was asked to write or remove. */
  readonly written?: readonly Item[];
  /** The one key that it was asked about. */
  readonly target?: Item;
  readonly expected?: string | undefined;
  /** The position or key to continue after, or the description of a fault. */
  readonly argument?: bigint | string;
  /** The writes that shared one call of `writeMany` with this one, including it. */
  batch?: readonly DriverCall[];
  /** The requests into which the call was split for a driver program. */
  pages?: Page[];
  readonly statement?: Statement;
  reply?: Reply;
  found?: Item[];
  events?: LogEvent[];
  /** The reason of the gap that ended a stream. */
  gap?: string;
  thrown?: { readonly error: unknown };
  /** Set if its result was malformed, or came after the SDK had stopped waiting. */
  isVoid?: true;
}

export type CallArguments = Pick<DriverCall, "written" | "target" | "expected" | "argument">;

/** Unlike `referenceKey`, it tells a missing namespace from an empty one, and 1 from "1". */
export function keyed({ kind, name, namespace }: ResourceRef): Item {
  const ref = namespace === undefined ? { kind, name } : { kind, name, namespace };
  return { key: JSON.stringify(ref), ref };
}

/** Whether the call has returned a result that can be compared. */
export function hasResult({ end, thrown, isVoid }: DriverCall): boolean {
  return end !== Infinity && thrown === undefined && isVoid === undefined;
}

export function overlaps(a: DriverCall, b: DriverCall): boolean {
  return a !== b && a.start < b.end && b.start < a.end;
}
