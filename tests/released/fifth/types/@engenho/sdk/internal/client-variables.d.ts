/**
 * The environment variables of other systems' clients: their syntax, and a warning for those that
 * have no effect here.
 */
type Environment = Readonly<Record<string, string | undefined>>;
/**
 * Emits the process warning `ENGENHO_IGNORED_VARIABLE`, once for each message. It never has the
 * value.
 */
export declare function warnOfIgnoredVariable(variable: string, advice: string): void;
/**
 * Reads a variable as Go's `strconv.ParseBool` does. Undefined if it is not set, or has any other
 * text.
 */
export declare function booleanOfVariable(environment: Environment, variable: string): boolean | undefined;
/**
 * Warns if a Go client would reach this server through a proxy. Our connections are always direct.
 */
export declare function warnOfIgnoredProxy(environment: Environment, server: URL): void;
export {};
//# sourceMappingURL=client-variables.d.ts.map