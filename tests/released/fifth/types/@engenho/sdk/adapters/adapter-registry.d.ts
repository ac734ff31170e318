/** Maps each format to its adapter. */
import { type ResourceFormat } from "../contract/index.ts";
import type { FormatAdapter } from "./format-adapter.ts";
/**
 * An immutable set of adapters, one per format. Iteration follows the order in which the formats
 * were first registered.
 *
 * @example
 * const registry = createAdapterRegistry().register(toml);
 * registry.formats; // ["yaml", "json", "hcl", "native", "toml"]
 */
export declare class AdapterRegistry implements Iterable<FormatAdapter> {
    #private;
    /**
     * Creates a registry with only these adapters. Use `createAdapterRegistry` to include the
     * built-in ones.
     *
     * @param adapters If several have the same format, the last one wins.
     * @throws TypeError if an item is not a valid adapter.
     */
    constructor(adapters: Iterable<FormatAdapter>);
    /** The formats that have an adapter. */
    get formats(): readonly ResourceFormat[];
    /**
     * Returns a new registry with this adapter added. It replaces any adapter for the same format.
     */
    register(adapter: FormatAdapter): AdapterRegistry;
    /** Returns the adapter for a format, or undefined. */
    find(format: ResourceFormat): FormatAdapter | undefined;
    /** Returns the adapter for a format. Throws `unsupported_format` if there is none. */
    select(format: ResourceFormat): FormatAdapter;
    /** The adapters, in the order in which their formats were first registered. */
    [Symbol.iterator](): Iterator<FormatAdapter>;
}
/** Creates a registry with the built-in adapters (YAML, JSON, HCL, native) followed by `extra`. */
export declare function createAdapterRegistry(extra?: Iterable<FormatAdapter>): AdapterRegistry;
//# sourceMappingURL=adapter-registry.d.ts.map