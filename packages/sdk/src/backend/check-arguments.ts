/** Runtime argument checks, for callers that do not use TypeScript. */

import { isBytes } from "../contract/is-bytes.ts";
import type {
  DeleteOptions,
  ListOptions,
  LogOptions,
  ReadOptions,
  WatchOptions,
  WriteOptions,
} from "../contract/index.ts";

/** Checks that a format is a non-empty string. Throws TypeError otherwise. */
export function checkFormat(format: unknown): asserts format is string {
  if (typeof format !== "string" || format === "") wrong("format", "a non-empty string", format);
}

/** Checks that the argument named `what` is a Uint8Array. Throws TypeError otherwise. */
export function checkBytes(what: string, bytes: unknown): asserts bytes is Uint8Array {
  if (!isBytes(bytes)) wrong(what, "a Uint8Array", bytes);
}

/** Checks that the argument named `what` is a string. Throws TypeError otherwise. */
export function checkText(what: string, text: unknown): asserts text is string {
  if (typeof text !== "string") wrong(what, "a string", text);
}

/** Checks the options of a read. Throws a TypeError that names the invalid option. */
export function checkReadOptions(options: ReadOptions): void {
  if (typeof options !== "object" || options === null) wrong("options", "an object", options);
  const { signal } = options;
  if (signal !== undefined && !(signal instanceof AbortSignal))
    wrong("options.signal", "an AbortSignal", signal);
}

/** Checks the options of a list. Throws a TypeError that names the invalid option. */
export function checkListOptions(options: ListOptions): void {
  checkReadOptions(options);
  const { labelSelector, limit, after, atPosition } = options;
  if (
    atPosition !== undefined &&
    (typeof atPosition !== "string" || !/^\d{1,40}$/.test(atPosition))
  )
    wrong("options.atPosition", "a position", atPosition);
  if (labelSelector !== undefined) checkText("options.labelSelector", labelSelector);
  if (limit !== undefined && (!Number.isInteger(limit) || limit < 1))
    wrong("options.limit", "a positive integer", limit);
  if (after !== undefined && (typeof after?.kind !== "string" || typeof after.name !== "string"))
    wrong("options.after", "a reference", after);
}

/** Checks the options of an apply or delete. Throws a TypeError that names the invalid option. */
export function checkWriteOptions(
  verb: "apply" | "delete",
  options: WriteOptions | DeleteOptions,
): void {
  checkReadOptions(options);
  if (verb === "delete" && "gracePeriodSeconds" in options)
    checkCount("options.gracePeriodSeconds", options.gracePeriodSeconds);
  const { ifRevision } = options;
  if (ifRevision === undefined) return;
  if (typeof ifRevision !== "string" || ifRevision === "")
    wrong("options.ifRevision", "a revision", ifRevision);
  if (verb === "delete" && ifRevision === "absent")
    wrong("options.ifRevision of delete", "a revision", ifRevision);
}

/** Checks the options of a watch. Throws a TypeError that names the invalid option. */
export function checkWatchOptions(options: WatchOptions): void {
  checkReadOptions(options);
  // A list's options are easily passed here, and a caller would act on every resource.
  if (
    "labelSelector" in options &&
    options.labelSelector !== undefined &&
    options.labelSelector !== ""
  )
    throw new TypeError(
      "watch does not support options.labelSelector: remove it, and filter the events",
    );
  const { since, bufferLimit } = options;
  if (since !== undefined && typeof since !== "string") wrong("options.since", "a cursor", since);
  if (bufferLimit === undefined) return;
  if (!Number.isInteger(bufferLimit) || bufferLimit < 1)
    wrong("options.bufferLimit", "a positive integer", bufferLimit);
}

/** Checks the options of logs. Throws a TypeError that names the invalid option. */
export function checkLogOptions(options: LogOptions): void {
  checkReadOptions(options);
  const { container, tail, since } = options;
  if (container !== undefined) checkText("options.container", container);
  checkCount("options.tail", tail);
  if (since !== undefined && !Number.isFinite(since?.getTime?.()))
    wrong("options.since", "a valid Date", since);
  for (const flag of ["follow", "previous", "timestamps"] as const) {
    if (options[flag] !== undefined && typeof options[flag] !== "boolean")
      wrong(`options.${flag}`, "a boolean", options[flag]);
  }
}

function checkCount(what: string, count: number | undefined): void {
  if (count !== undefined && (!Number.isSafeInteger(count) || count < 0))
    wrong(what, "a non-negative integer", count);
}

function wrong(what: string, wanted: string, value: unknown): never {
  // Do not quote arbitrary strings: one passed in place of bytes may be a manifest with secrets.
  const isHarmless = value === "" || value === "absent";
  const isPlain = value === null || typeof value === "number";
  const found = isPlain ? String(value) : isHarmless ? JSON.stringify(value) : typeof value;
  throw new TypeError(`${what} must be ${wanted}, not ${found}`);
}
