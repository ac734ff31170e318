/** Imports the module of a plugin and validates its export. */
import type { BackendPlugin } from "../plugin/index.ts";
/** Where the plugin of a scheme comes from. */
export interface PluginOrigin {
    /** How the plugin was found. */
    readonly source: "--backend" | "ENGENHO_BACKENDS" | "built-in" | "installed" | "PATH";
    /** The package name, or the path of the module or program. */
    readonly module: string;
}
/** @throws BackendError `unsupported`, in one line that names the module. */
export declare function loadPlugin(origin: PluginOrigin, from: string): Promise<BackendPlugin>;
//# sourceMappingURL=load-plugin.d.ts.map