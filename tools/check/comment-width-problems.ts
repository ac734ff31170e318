/** Keeps comments as narrow as code. The formatter does not wrap them. */

const maxColumns = 100;

/** Released programs, and the tests of released data, stay as they are. */
const released = "tests/released/";

const commentLine = /^\s*(?:\/\/|\/?\*)/;

/** A directive applies to the next line, so it cannot be wrapped. */
const directive = /^\s*(?:\/\/|\/\*) (?:oxlint-|@ts-)/;

/** One line for each line of the file that holds only a comment, and is too long. */
export function commentWidthProblems(path: string, text: string): readonly string[] {
  if (!/\.(?:ts|mjs)$/.test(path) || path.startsWith(released)) return [];
  return text.split("\n").flatMap((line, index) => {
    const isTooLong = [...line].length > maxColumns;
    if (!isTooLong || !commentLine.test(line) || directive.test(line)) return [];
    return [`${path}:${index + 1}: wrap this comment at ${maxColumns} columns`];
  });
}
