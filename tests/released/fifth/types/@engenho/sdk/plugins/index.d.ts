/**
 * Finds the plugin for an address, as the commands `engenho` and `conformance` do. It requires
 * Node. A library should import the plugins that it needs instead, so that bundlers can see them.
 */
export { importUserModule } from "./import-user-module.ts";
export type { PluginOrigin } from "./load-plugin.ts";
export { PluginRegistry, type PluginRegistryOptions, type ResolvedAddress, type SchemeStatus, } from "./plugin-registry.ts";
export { hasScheme } from "./schemes.ts";
//# sourceMappingURL=index.d.ts.map