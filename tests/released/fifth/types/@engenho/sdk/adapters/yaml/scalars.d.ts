/** How Kubernetes types plain (unquoted) scalars, as values and as keys. */
import { DecimalNumber, type ManifestValue } from "../manifest-value.ts";
/**
 * A node that has been read but not yet used as a key or value. A `string` is an untyped plain
 * scalar.
 */
export type Node = ManifestValue | ExplicitString;
/** A scalar that is always a string, because it is quoted, a block scalar or tagged. */
export declare class ExplicitString {
    readonly text: string;
    constructor(text: string);
}
/**
 * Types an untagged plain scalar. Infinity and NaN become the non-JSON numbers `.inf` and `.nan`.
 */
export declare function plainValue(text: string): null | boolean | string | DecimalNumber;
/**
 * Converts a boolean or numeric key to a string. Returns undefined for keys that Kubernetes
 * rejects.
 */
export declare function nonStringKey(text: string): string | undefined;
/**
 * Parses a plain scalar as a number: an integer as decimal text, a float as a number. Undefined if
 * it is neither.
 */
export declare function numberOf(written: string): string | number | undefined;
//# sourceMappingURL=scalars.d.ts.map