/** Finds the cache behind a store's capabilities, which wrappers pass on unchanged. */

import type { Capabilities } from "../../contract/index.ts";
import type { EntryCache } from "./cache.ts";

/** Has only the caches that are, as a whole, at least as new as each answer of their store. */
export const cacheOf: WeakMap<Capabilities, EntryCache> = new WeakMap();
