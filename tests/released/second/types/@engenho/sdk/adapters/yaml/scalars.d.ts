/** What the reader of Kubernetes makes of texts without quotes, as values and as keys. */
import { DecimalNumber, type ManifestValue } from "../manifest-value.ts";
/** What is read before it is known whether it is a key or a value. A string is a text without quotes, as it is written. */
export type Node = ManifestValue | CertainText;
/** A text that is one whatever it says: in quotes, in a block, or by its tag. */
export declare class CertainText {
    readonly text: string;
    constructor(text: string);
}
/** What a text without quotes and tag is as a value. Infinity and NaN are numbers that JSON does not have: `.inf`, `.nan`. */
export declare function plainValue(text: string): null | boolean | string | DecimalNumber;
/** What a text that is none is as a key; undefined where Kubernetes takes none. */
export declare function otherKey(text: string): string | undefined;
/** An integer as its decimal text, a float as a number; undefined for what is a text. */
export declare function numberOf(written: string): string | number | undefined;
//# sourceMappingURL=scalars.d.ts.map