/** Remembers where each plugin was loaded from, so that a report can name its package. */

import type { BackendPlugin } from "../plugin/index.ts";

/** The URL of each loaded plugin's module. A driver program has none. */
export const pluginModules: WeakMap<BackendPlugin, string> = new WeakMap();
