/** A strict JSON (RFC 8259) reader. `JSON.parse` would round numbers and hide duplicate keys. */
import { type ManifestValue } from "./manifest-value.ts";
/**
 * Parses JSON, keeping numbers exact and keys in order.
 *
 * @throws BackendError `invalid_manifest` with line and column for a syntax error, a duplicate key,
 *   a lone surrogate, a byte order mark, trailing text, or more than 128 levels of nesting.
 */
export declare function readJson(body: Uint8Array): ManifestValue;
export declare class JsonReader {
    #private;
    readonly text: string;
    at: number;
    constructor(text: string);
    readDocument(): ManifestValue;
    /**
     * Reads the next value of a JSON stream and the white space around it. Returns undefined at the
     * end.
     */
    next(): ManifestValue | undefined;
}
//# sourceMappingURL=json-reader.d.ts.map