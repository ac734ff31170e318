/** Splits a requirement's sentence into text and code spans. */

/** A piece of a sentence. */
export interface Piece {
  readonly text: string;
  readonly isCode: boolean;
}

/** Splits at pairs of backticks. An unpaired backtick is plain text. */
export function pieces(sentence: string): readonly Piece[] {
  return sentence.split(/(`[^`]+`)/).flatMap((text) => {
    if (text === "") return [];
    const isCode = /^`[^`]+`$/.test(text);
    return [{ text: isCode ? text.slice(1, -1) : text, isCode }];
  });
}
