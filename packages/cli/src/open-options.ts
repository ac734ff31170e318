/** How the command opens a single store. */

import type { StoreBackend, StoreLocation } from "@engenho/sdk";
import type { PluginSources } from "./plugins.ts";

/** How a store is opened. */
export interface OpenOptions extends PluginSources {
  /** Whether a store that does not exist is created, and a cluster file's `misplaced: move` is carried out. Default: true. */
  readonly create?: boolean;
  /** Receives progress, such as `1000 of 5000 files`. */
  readonly onProgress?: (detail: string) => void;
}

/** The same default as kubectl's. */
export const defaultNamespace = "default";

export function openLocation(
  location: StoreLocation,
  { create = true, onProgress }: OpenOptions,
): Promise<StoreBackend> {
  return location.open({ create, defaultNamespace, onProgress });
}
