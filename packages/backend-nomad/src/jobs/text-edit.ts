/** Replaces parts of a job file, and leaves the rest as it is. */

/** New text for the part from `start` up to `end`. */
export interface TextEdit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** The edits must not overlap. */
export function applyEdits(source: string, edits: readonly TextEdit[]): string {
  let result = "";
  let copiedUpTo = 0;
  for (const { start, end, text } of edits.toSorted((one, other) => one.start - other.start)) {
    result += source.slice(copiedUpTo, start) + text;
    copiedUpTo = end;
  }
  return result + source.slice(copiedUpTo);
}
