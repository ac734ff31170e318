export {
  PluginRegistry,
  hasScheme,
  importUserModule,
  type PluginOrigin,
  type PluginRegistryOptions,
  type ResolvedAddress,
  type SchemeStatus,
} from "@engenho/sdk/plugins";
