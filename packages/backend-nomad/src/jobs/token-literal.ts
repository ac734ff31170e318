/** Where a job file spells out a token. */

/** A quoted string in the text of a job file. */
export interface TokenLiteral {
  /** The offset of its opening quote. */
  readonly at: number;
  readonly value: string;
}

/** A quoted string of JSON, or one of HCL that has no template. */
export const stringLiteral: RegExp = /"[^"\\]*(?:\\.[^"\\]*)*"/;
