/** The value types of address parameters. */
/** Converts the text of one query parameter. */
export interface ParameterType<Value> {
    /** Completes the sentence "the parameter must be …". */
    readonly expected: string;
    /** Returns undefined for invalid text. */
    parse(text: string): Value | undefined;
}
/** The parameter types that {@link parseAddress} comes with. */
export interface ParameterTypes {
    /** Any text that is not empty. */
    readonly text: ParameterType<string>;
    /** `true` or `1`, `false` or `0`. A parameter without a value is true. */
    readonly boolean: ParameterType<boolean>;
    /** A whole number that is not negative. */
    readonly integer: ParameterType<number>;
    /** `500ms`, `30s` or `2m`, converted to milliseconds. */
    readonly duration: ParameterType<number>;
    /** Values separated by commas. */
    readonly list: ParameterType<readonly string[]>;
    /** One of the given words. */
    oneOf<const Choice extends string>(...choices: readonly Choice[]): ParameterType<Choice>;
}
/** Types for the parameters of {@link parseAddress}. */
export declare const parameter: ParameterTypes;
//# sourceMappingURL=parameter-types.d.ts.map