/** What the suite, the observer and the process that opens the store say to each other. */

import type { ResourceFormat } from "@engenho/sdk";
import type { ScriptApply, ScriptCall } from "../kill/script.ts";
import type { FileChange } from "./changes.ts";
import type { Image } from "./image.ts";

/** Open the store, make the calls in turn, stay idle and close it. Then open and close it again. */
export interface Lifecycle {
  readonly type: "lifecycle";
  readonly calls: readonly ScriptCall[];
  readonly idleMs: number;
  /** How many images to take of changes that look alike. */
  readonly imagesPerChange: number;
}

/** Open the store, count the resources of a kind, perhaps make a write, and close it. */
export interface Visit {
  readonly type: "visit";
  readonly kind: string;
  readonly format: ResourceFormat;
  readonly write?: ScriptApply;
}

export type Job = Lifecycle | Visit;

/** How far a lifecycle has come. */
export interface Moment {
  readonly phase: "open" | "write" | "idle" | "close";
  readonly acknowledged: number;
}

/** The store's process sends this to the observer, and waits for its answer. */
export interface Checkpoint extends Moment {
  /** The processes that it has started, such as a driver program. */
  readonly helpers: readonly number[];
}

/** The files as a kill at one moment would leave them. */
export interface KillImage extends Moment {
  readonly changes: readonly FileChange[];
  readonly image: Image;
}

export interface Result {
  /** The names that a visit listed, if it came that far. */
  readonly names?: readonly string[] | undefined;
  readonly images?: readonly KillImage[];
  /** Why the job did not finish. */
  readonly error?: string | undefined;
  /** Set if the process ended without an answer. */
  readonly hasDied?: true;
}

export type Reply = "progress" | Result;
