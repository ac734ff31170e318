/**
 * Recognises text that was pasted from a web page or a chat. A parser's own message for it is
 * misleading.
 */

const mistakes: readonly (readonly [pattern: RegExp, problem: string])[] = [
  [/^```/, "this is a Markdown code fence: remove it"],
  [/^[\s\w"-]+:\u00a0/, "the colon is followed by a no-break space: use an ordinary space"],
  [/^\/\//, "comments cannot start with //: use # or remove the line"],
];

/** Returns the first such mistake as `LINE: problem`. */
export function findPasteMistake(text: string): string | undefined {
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    const problem = mistakes.find(([pattern]) => pattern.test(line))?.[1];
    if (problem !== undefined) return `${index + 1}: ${problem}`;
  }
  return undefined;
}
