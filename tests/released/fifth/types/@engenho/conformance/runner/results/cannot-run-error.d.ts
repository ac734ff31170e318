/** The error for a run that produces no results. */
/**
 * The suite could not run, for example because the subject does not open or no requirement is
 * selected.
 */
export declare class CannotRunError extends Error {
    /** Distinguishes it from errors thrown by a subject. */
    readonly name = "CannotRunError";
}
//# sourceMappingURL=cannot-run-error.d.ts.map