/** Writes JSON as people read it: two spaces a level, a line break at the end. */
import { type ManifestValue } from "./manifest-value.ts";
/**
 * A value as JSON; numbers keep their digits.
 *
 * @throws BackendError `unsupported_format` for ill-formed Unicode, nesting or length past the bounds.
 */
export declare function writeJson(value: ManifestValue): Uint8Array;
//# sourceMappingURL=json-writer.d.ts.map