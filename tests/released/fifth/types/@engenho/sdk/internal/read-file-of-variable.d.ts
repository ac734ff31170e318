/** Reads the certificate or key that an environment variable points to. */
/**
 * Returns the text of the file that a variable names, or undefined if the variable is not set.
 *
 * @throws BackendError `invalid_reference`. It does not show the value, because users sometimes put
 *   the key itself there.
 */
export declare function readFileOfVariable(environment: Readonly<Record<string, string | undefined>>, variable: string): string | undefined;
//# sourceMappingURL=read-file-of-variable.d.ts.map