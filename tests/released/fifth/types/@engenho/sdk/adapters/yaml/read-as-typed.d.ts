/** Reads YAML without giving types to its unquoted scalars. */
import type { ManifestValue } from "../manifest-value.ts";
/**
 * Like `readYaml`, but an unquoted boolean or number, such as `on` or `0100`, is the string that
 * was typed.
 */
export declare function readYamlAsTyped(body: Uint8Array): ManifestValue;
//# sourceMappingURL=read-as-typed.d.ts.map