/** The error for an invalid command line. */

/** Says in one line what is wrong with a command's arguments. */
export class UsageError extends Error {
  /** Always `UsageError`. */
  override readonly name = "UsageError";
}
