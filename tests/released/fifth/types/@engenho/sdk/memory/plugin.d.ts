/** The address `memory:`. */
import { type BackendPlugin } from "../plugin/index.ts";
/** Opens an empty in-memory store for the address `memory:`. */
export declare const plugin: BackendPlugin;
//# sourceMappingURL=plugin.d.ts.map