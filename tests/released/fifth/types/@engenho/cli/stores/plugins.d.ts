/** The plugins that this command can use. */
import { PluginRegistry } from "@engenho/sdk/plugins";
import type { Option } from "../command.ts";
/** Where plugins come from, besides the built-in and the installed ones. */
export interface PluginSources {
    /** Modules for schemes, each `scheme=module`, as for `--backend`. Default: none. */
    readonly backends?: readonly string[] | undefined;
    /**
     * Supplies `ENGENHO_BACKENDS` and the variables that backends read, such as `NOMAD_TOKEN`.
     * Default: `process.env`.
     */
    readonly environment?: NodeJS.ProcessEnv;
}
export declare const backendOption: Option;
/** @throws BackendError `invalid_reference` for an entry that is not `scheme=module`. */
export declare function pluginsOf({ backends, environment }: PluginSources): PluginRegistry;
/** The example addresses of every plugin that loads. */
export declare function addressHelp(sources: PluginSources): Promise<readonly (readonly [address: string, meaning: string])[]>;
//# sourceMappingURL=plugins.d.ts.map