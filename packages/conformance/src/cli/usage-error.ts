/** The error for an invalid command line. */

/** What is wrong with the arguments, in one line. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}
