/** Why a store is opened. */

import type { RestoreOptions } from "@engenho/sdk";
import type { ReadManifest } from "../files/read-files.ts";
import type { OpenOptions } from "../stores/open-options.ts";
import type { MixRecord } from "./record.ts";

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
