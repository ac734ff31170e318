/** How the command opens a single store. */

import {
  BackendError,
  createInMemoryBackend,
  type StoreBackend,
  type StoreLocation,
} from "@engenho/sdk";
import { withFacts } from "@engenho/sdk/internal";
import type { PluginSources } from "./plugins.ts";

/** How a store is opened. */
export interface OpenOptions extends PluginSources {
  /**
   * Whether a store that does not exist is created, and a cluster file's `misplaced: move` is
   * carried out. Default: true.
   */
  readonly create?: boolean;
  /**
   * If true, opening creates, repairs and starts nothing, and the store may refuse writes. Default:
   * false.
   */
  readonly readOnly?: boolean;
  /** Receives progress, such as `1000 of 5000 files`. */
  readonly onProgress?: (detail: string) => void;
}

/** The same default as kubectl's. */
export const defaultNamespace = "default";

/**
 * `create` is for commands that add resources. With `existing`, a mistyped path is an error and
 * does not become a new store. `read` is the same for commands that never write, so that opening
 * repairs and starts nothing. `preview` is like `read`, but treats a missing store as empty.
 */
export type OpenMode = "create" | "existing" | "read" | "preview";

export async function openLocation(
  location: StoreLocation,
  mode: OpenMode,
  onProgress: OpenOptions["onProgress"],
): Promise<StoreBackend> {
  try {
    const readOnly = mode === "read" || mode === "preview";
    const create = mode === "create";
    return withFacts(await location.open({ create, readOnly, defaultNamespace, onProgress }));
  } catch (error) {
    if (mode !== "preview" || !BackendError.is(error, "not_found")) throw error;
    return emptyStandIn();
  }
}

/** Takes the place of a store that does not exist. */
export function emptyStandIn(): Promise<StoreBackend> {
  // Declared exclusive, like a directory, so that it can be mixed with a shared store.
  return createInMemoryBackend({ defaultNamespace, capabilities: { sharing: "exclusive" } });
}
