/** Reads JSON (RFC 8259) strictly: `JSON.parse` rounds numbers and keeps one of two equal names. */
import { type ManifestValue } from "./manifest-value.ts";
/**
 * The value of a JSON text.
 *
 * @throws BackendError `invalid_manifest` with line and column: also for equal names in one object, a
 * lone surrogate, a byte order mark, text after the value, and more than 128 levels.
 */
export declare function readJson(body: Uint8Array): ManifestValue;
export declare class JsonReader {
    #private;
    readonly text: string;
    at: number;
    constructor(text: string);
    readDocument(): ManifestValue;
    /** The next of several values, with the blanks around it; undefined behind the last one. */
    next(): ManifestValue | undefined;
}
//# sourceMappingURL=json-reader.d.ts.map