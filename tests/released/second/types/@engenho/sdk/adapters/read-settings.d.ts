/** Reads a file of settings, whose user wants to know the line of each mistake. */
import type { ManifestValue } from "./manifest-value.ts";
/** What {@link readSettings} finds. */
export interface Settings {
    /** Those that are not empty. Every scalar is a text, as it is written: a namespace may be called `007` or `no`. */
    readonly documents: readonly ManifestValue[];
    /** The line of a mapping's key, by default of its first one; undefined for what is no mapping, and for a merged key. */
    lineOf(mapping: ManifestValue, key?: string): number | undefined;
}
/**
 * Reads YAML that configures a tool, and is no manifest.
 *
 * @throws BackendError `invalid_manifest`, whose reason begins with line and column.
 */
export declare function readSettings(body: Uint8Array): Settings;
//# sourceMappingURL=read-settings.d.ts.map