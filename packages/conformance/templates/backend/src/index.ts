/** The package's exports. The commands look for the one named `plugin`. */

export { type MyBackendOptions, openMyBackend } from "./open.ts";
export { plugin } from "./plugin.ts";
