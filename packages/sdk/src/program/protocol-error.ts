/** The error for a program that breaks the driver protocol. */

/** Its message completes the sentence "the driver program X …". */
export class ProtocolError extends Error {
  override readonly name = "ProtocolError";
}
