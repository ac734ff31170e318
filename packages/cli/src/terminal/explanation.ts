/** Lets a terminal show an error on several lines. For programs, its message stays one line. */

/** What is wrong, followed by one line for each detail. */
export type Lines = readonly [heading: string, ...details: string[]];

/** The cause of an error whose message ends with, or quotes, `message`. */
export class Explanation extends Error {
  readonly lines: Lines;

  constructor(message: string, lines: Lines) {
    super(message);
    this.lines = lines;
  }
}

/** Splits an error's message, and keeps the place or advice that callers have put around it. */
export function linesOf(message: string, error: unknown): Lines {
  if (!(error instanceof Error)) return [message];
  if (!(error instanceof Explanation)) return linesOf(message, error.cause);
  const start = message.indexOf(error.message);
  if (start === -1) return [message];
  const [heading, ...details] = error.lines;
  const after = message.slice(start + error.message.length);
  return [message.slice(0, start) + heading + after, ...details];
}

export function indented([heading, ...details]: Lines): readonly string[] {
  return [heading, ...details.map((line) => `  ${line}`)];
}
