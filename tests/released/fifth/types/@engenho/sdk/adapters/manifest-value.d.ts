/** The format-independent, lossless representation of a manifest. */
/** A number stored as text in JSON's grammar, so that it loses no precision. */
export declare class DecimalNumber {
    /** The number as written, such as `-1.50e400`. */
    readonly text: string;
    /** Does not validate the text. The readers and writers do that. */
    constructor(text: string);
    /** Makes `instanceof DecimalNumber` true for numbers from another copy of this package. */
    static [Symbol.hasInstance](value: unknown): boolean;
}
/**
 * A parsed YAML or JSON value. Mappings are Maps, so that they keep their order and allow any key,
 * including `__proto__`.
 */
export type ManifestValue = null | boolean | string | DecimalNumber | readonly ManifestValue[] | ReadonlyMap<string, ManifestValue>;
//# sourceMappingURL=manifest-value.d.ts.map