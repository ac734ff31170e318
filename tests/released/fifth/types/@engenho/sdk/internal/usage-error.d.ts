/** The error for an invalid command line. */
/** Says in one line what is wrong with a command's arguments. */
export declare class UsageError extends Error {
    /** Always `UsageError`. */
    readonly name = "UsageError";
}
//# sourceMappingURL=usage-error.d.ts.map