/** How the command opens a single store. */

import {
  BackendError,
  createInMemoryBackend,
  type RestoreOptions,
  type StoreBackend,
  type StoreLocation,
} from "@engenho/sdk";
import { withFacts } from "@engenho/sdk/internal";
import type { ReadManifest } from "../files/read-files.ts";
import type { MixRecord } from "../mix/record.ts";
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

/** What the caller will do with a store. A mix must know that before it moves anything. */
export interface OpenPurpose {
  /** Manifests that the command is about to apply. */
  readonly manifests?: readonly ReadManifest[];
  readonly isServing?: boolean;
  /** Set if the caller is a program, whose plans are unknown. */
  readonly isProgram?: boolean;
  readonly restore?: {
    readonly snapshot: Uint8Array;
    readonly options: RestoreOptions;
    /** The mix record that came with the snapshot of a single part. */
    readonly record: MixRecord | undefined;
    readonly isReplacing: boolean;
    /** Throws if the command refuses a store with this many entries. */
    readonly checkCount: (count: number) => void;
  };
  readonly onProgress?: OpenOptions["onProgress"];
  /** Receives warnings, and a line for each change that opening makes. */
  readonly report?: (line: string) => void;
  /** Whether `report` gets no hints on a store that is in order. */
  readonly isQuiet?: boolean | undefined;
  /** Receives a line for each damaged mix record. Default: it is reported as a warning. */
  readonly onDamage?: (line: string) => void;
  /** Receives a line for each kind that has to move, before the move is checked. */
  readonly onPreview?: (line: string) => void;
}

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
