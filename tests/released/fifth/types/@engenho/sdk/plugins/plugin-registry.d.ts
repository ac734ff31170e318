/** Maps the scheme of an address to its plugin. */
import { BackendError } from "../contract/index.ts";
import { type BackendPlugin, type StoreLocation } from "../plugin/index.ts";
import { type PluginOrigin } from "./load-plugin.ts";
/** Where a {@link PluginRegistry} looks for plugins. */
export interface PluginRegistryOptions {
    /**
     * The `import.meta.url` of a module of the command. Installed packages are resolved from there.
     */
    readonly from: string;
    /**
     * The values of `--backend`, each `scheme=module`. Paths are relative to the working directory.
     * Default: none.
     */
    readonly backends?: readonly string[] | undefined;
    /** Supplies `ENGENHO_BACKENDS`, and is passed to plugins. Default: `process.env`. */
    readonly environment?: Record<string, string | undefined> | undefined;
    /** The directory that relative paths in addresses start from. Default: the working directory. */
    readonly base?: string | undefined;
    /**
     * Plugins that the command imports itself, by the name of their built-in package. They work in a
     * bundle too. A function is called when its plugin is needed.
     */
    readonly imported?: Readonly<Record<string, BackendPlugin | (() => Promise<BackendPlugin>)>>;
}
/** An address that a plugin has accepted. */
export interface ResolvedAddress {
    /** The scheme without its colon; `dir` for a plain path. */
    readonly scheme: string;
    /** The plugin of the scheme. */
    readonly plugin: BackendPlugin;
    /** Where the plugin comes from. */
    readonly origin: PluginOrigin;
    /** The store. Errors of its `open` do not contain the address's secrets. */
    readonly location: StoreLocation;
}
/** A scheme, and whether it can be used. */
export interface SchemeStatus {
    /** The scheme without its colon. */
    readonly scheme: string;
    /** Where its plugin comes from. */
    readonly origin: PluginOrigin;
    /**
     * The plugin, if it loaded. Absent without an {@link error} if a built-in package is not
     * installed.
     */
    readonly plugin?: BackendPlugin;
    /** Why the plugin did not load. */
    readonly error?: BackendError;
}
/**
 * Finds plugins, in this order: `--backend`, `ENGENHO_BACKENDS`, the built-in schemes, an installed
 * package `engenho-backend-<scheme>`, and a driver program of that name on PATH. The built-in
 * `postgres:` comes last. An address never names code, and nothing is ever installed.
 *
 * @example
 * const registry = new PluginRegistry({ from: import.meta.url });
 * const { location } = await registry.resolve("redis://localhost/shop");
 * await using store = await location.open({ create: true, defaultNamespace: "default" });
 */
export declare class PluginRegistry {
    #private;
    /**
     * Reads the named backends, and loads none of them.
     *
     * @throws BackendError `invalid_reference` for an entry that is not `scheme=module`.
     */
    constructor(options: PluginRegistryOptions);
    /**
     * Loads the plugin for an address and has it parse the address. Opens nothing.
     *
     * @param base Overrides the option of the same name.
     * @throws BackendError `invalid_reference` for a malformed address or an unknown scheme, and
     *   `unsupported` for a plugin that cannot be loaded.
     */
    resolve(address: string, base?: string): Promise<ResolvedAddress>;
    /** Loads the plugin of every known scheme, and reports the result for each. */
    schemes(): Promise<readonly SchemeStatus[]>;
}
//# sourceMappingURL=plugin-registry.d.ts.map