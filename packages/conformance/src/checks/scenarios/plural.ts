/** Counted nouns for traces and failure messages. */

/** `1 write`, `2 writes`. */
export function plural(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}
