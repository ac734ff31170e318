/** The package's exports. The commands look for the one named `plugin`. */

export { plugin } from "./plugin.ts";
