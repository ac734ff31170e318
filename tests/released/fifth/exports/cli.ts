export {
  openStore,
  type OpenOptions,
  type PluginSources,
} from "@engenho/cli";
