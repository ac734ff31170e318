/** Opens stores by their addresses, as the `engenho` command does. */

export type { OpenOptions } from "./stores/open-options.ts";
export { openStore } from "./open/open-store.ts";
export type { PluginSources } from "./stores/plugins.ts";
