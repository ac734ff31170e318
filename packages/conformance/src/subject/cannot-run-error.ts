/** The error for a run that produces no results. */

/**
 * The suite could not run, for example because the subject does not open or no requirement is
 * selected.
 */
export class CannotRunError extends Error {
  /** Distinguishes it from errors thrown by a subject. */
  override readonly name = "CannotRunError";
}
