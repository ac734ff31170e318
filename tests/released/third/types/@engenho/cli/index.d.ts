/** Opens stores by their addresses, as the `engenho` command does. */
export type { OpenOptions } from "./open-options.ts";
export { openStore } from "./open-store.ts";
export type { PluginSources } from "./plugins.ts";
//# sourceMappingURL=index.d.ts.map