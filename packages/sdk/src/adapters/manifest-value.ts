/** The format-independent, lossless representation of a manifest. */

const decimalNumber = Symbol.for("engenho.manifest.decimalNumber");

/** A number stored as text in JSON's grammar, so that it loses no precision. */
export class DecimalNumber {
  /** The number as written, such as `-1.50e400`. */
  readonly text: string;

  /** Does not validate the text. The readers and writers do that. */
  constructor(text: string) {
    this.text = text;
  }

  static {
    Object.defineProperty(this.prototype, decimalNumber, { value: true });
  }

  /** Makes `instanceof DecimalNumber` true for numbers from another copy of this package. */
  static [Symbol.hasInstance](value: unknown): boolean {
    if (this !== DecimalNumber) return Function.prototype[Symbol.hasInstance].call(this, value);
    return typeof value === "object" && value !== null && "text" in value && decimalNumber in value;
  }
}

/**
 * A parsed YAML or JSON value. Mappings are Maps, so that they keep their order and allow any key,
 * including `__proto__`.
 */
export type ManifestValue =
  | null
  | boolean
  | string
  | DecimalNumber
  | readonly ManifestValue[]
  | ReadonlyMap<string, ManifestValue>;
