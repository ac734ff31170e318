/** The size limit of mutants. */

/**
 * Well above the largest size that any bug needs (64 KiB), but a sixteenth of the default. The
 * suite writes bodies of exactly the declared limit, which would otherwise take a quarter of a
 * mutant's run time.
 */
export const bodyLimit: { readonly maxBodyBytes: number } = { maxBodyBytes: 1024 * 1024 };
