/** Reads a YAML configuration file and remembers line numbers for error messages. */
import type { ManifestValue } from "./manifest-value.ts";
/** The result of {@link readSettings}. */
export interface Settings {
    /**
     * The non-empty documents. Every scalar stays a string, so a namespace can be called `007` or
     * `no`.
     */
    readonly documents: readonly ManifestValue[];
    /**
     * Returns the line of a key (by default the first key) of a mapping. Undefined for other values
     * and for merged keys.
     */
    lineOf(mapping: ManifestValue, key?: string): number | undefined;
}
/**
 * Reads a YAML configuration file, as opposed to a manifest.
 *
 * @throws BackendError `invalid_manifest` with line and column.
 */
export declare function readSettings(body: Uint8Array): Settings;
//# sourceMappingURL=read-settings.d.ts.map