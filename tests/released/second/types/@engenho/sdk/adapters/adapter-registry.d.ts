/** Which adapter reads which format. */
import { type ResourceFormat } from "../contract/index.ts";
import type { FormatAdapter } from "./format-adapter.ts";
/**
 * One adapter a format. It never changes, so neither do the formats of a backend that is open;
 * iterating gives the adapters in the order in which their formats were first registered.
 *
 * @example
 * const registry = createAdapterRegistry().register(toml);
 * registry.formats; // ["yaml", "json", "hcl", "native", "toml"]
 */
export declare class AdapterRegistry implements Iterable<FormatAdapter> {
    #private;
    /**
     * A registry of these adapters and no others; `createAdapterRegistry` has the SDK's own too.
     *
     * @param adapters The last one of a format wins.
     * @throws TypeError for what is no adapter.
     */
    constructor(adapters: Iterable<FormatAdapter>);
    /** The formats that have an adapter. */
    get formats(): readonly ResourceFormat[];
    /** A registry that has this adapter too, in place of the one that read its format, if any. */
    register(adapter: FormatAdapter): AdapterRegistry;
    /** The adapter of a format, if there is one. */
    find(format: ResourceFormat): FormatAdapter | undefined;
    /** The adapter of a format; without one, throws a `BackendError` `unsupported_format`. */
    select(format: ResourceFormat): FormatAdapter;
    /** The adapters, in the order in which their formats were first registered. */
    [Symbol.iterator](): Iterator<FormatAdapter>;
}
/** A registry of YAML, JSON, HCL and native, and of these adapters after them. */
export declare function createAdapterRegistry(extra?: Iterable<FormatAdapter>): AdapterRegistry;
//# sourceMappingURL=adapter-registry.d.ts.map