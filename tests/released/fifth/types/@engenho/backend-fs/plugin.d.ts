/** Addresses of directories: `./data`, and `dir:./data?durability=process`. */
import { type BackendPlugin } from "@engenho/sdk";
/**
 * Opens a directory by its path, or by `dir:PATH` with the parameters `durability` and `journal`.
 */
export declare const plugin: BackendPlugin;
//# sourceMappingURL=plugin.d.ts.map