/** Writes JSON with two-space indentation and a final line break. */
import { type ManifestValue } from "./manifest-value.ts";
/**
 * Serializes a value as JSON. Numbers keep their digits.
 *
 * @throws BackendError `unsupported_format` for ill-formed Unicode, or if the output is too deep or
 *   too long.
 */
export declare function writeJson(value: ManifestValue): Uint8Array;
//# sourceMappingURL=json-writer.d.ts.map