/** The public API of a check. The suite's own checks use the complete form in context.ts. */

import type { Capabilities, ResourceRef, StoreBackend } from "@engenho/sdk";
import type { Relay } from "./relay/relay.ts";
import type { Script } from "./kill/script.ts";
import type { LifeSettings } from "./check-settings.ts";
import type { Damage, OutsideWriter, Sample, Subject } from "../subject/subject.ts";

/** A store for which a crash can be simulated, even while it is still opening. */
export interface Endable {
  /**
   * Simulates a crash or power loss now, and opens the resulting crash image as a new store. The
   * image is taken before this method returns. `onStep` receives the new store's steps, including
   * those of opening it. Skips the requirement if the subject lacks the hook.
   */
  left(by: "crash" | "cutPower", onStep?: StepListener): Promise<Instance>;
}

/** Called before each change to stored data, if the subject sets `steps`. */
export type StepListener = (store: Endable, kind: "change" | "sync") => void;

/** The result of killing a process while it was writing. */
export interface Killed {
  /** For each client, how many of its calls were acknowledged. */
  readonly acknowledged: readonly number[];
  /** Opens the store as the killed process left it. */
  open(): Promise<Instance>;
}

/**
 * One open store, isolated from all others. A method skips the requirement if the subject lacks the
 * hook that it needs.
 */
export interface Instance extends Endable {
  /** The current handle. The store starts out empty. */
  readonly backend: StoreBackend;
  /** Closes the handle and opens the store again. */
  reopen(): Promise<StoreBackend>;
  /** Like `reopen`, but falls back to `open` if the subject has no `reopen`. */
  openAnew(): Promise<StoreBackend>;
  /** Opens a second handle while the first stays open. */
  openAgain(): Promise<StoreBackend>;
  /** Simulates a process crash and opens the crash image. */
  crash(): Promise<StoreBackend>;
  /** Simulates power loss and opens the crash image. */
  cutPower(): Promise<StoreBackend>;
  /** Returns a writer that bypasses this handle. */
  outside(): Promise<OutsideWriter>;
  /** The relay between the first handle and its server, if the store was opened with one. */
  readonly relay?: Relay | undefined;
  /**
   * Makes the store's system hold what it holds for a crash image, and returns a new handle.
   *
   * @param clearsFirst Whether to call the subject's `cleanup` before the copy.
   */
  rollBackTo?(image: Instance, clearsFirst: boolean): Promise<StoreBackend>;
  /** Breaks the connections of the open handles, with the relay and the subject's `disconnect`. */
  disconnect?(): Promise<(() => Promise<void>) | void>;
  /** Records a fault that the check is about to cause with the relay. */
  recordFault?(description: string): void;
  /** Restarts the server, as the subject's `restart` does. The requirement must run alone. */
  restart?(): Promise<void>;
  /** Discards the system's change history, as the subject's `compact` does. */
  compact?(): Promise<void>;
  /** Makes the underlying system fail permanently. */
  fail(): Promise<void>;
  /**
   * Runs the script's writers in a child process and kills it. If the subject's module is unknown,
   * runs them here and uses the `crash` hook instead.
   */
  killed(script: Script): Promise<Killed>;
  /** Closes the handle and corrupts one stored resource. */
  damage(way: Exclude<keyof Damage, "outdate">, ref: ResourceRef): Promise<void>;
  /** Closes the handle and marks the store with an unknown layout version. */
  outdate(): Promise<void>;
  /** Closes and removes the store early. For checks that open hundreds of stores. */
  discard(): Promise<void>;
}

/**
 * A fresh store plus the settings of the run. The runner closes every store when the check ends.
 */
export interface CheckContext extends Instance {
  /** The capabilities that the backend declared when the subject was first opened. */
  readonly capabilities: Capabilities;
  /** Manifests that the backend accepts: the subject's samples, or generated ones. */
  readonly samples: readonly Sample[];
  /** The seed for every random choice of the check. */
  readonly seed: number;
  /** Whether to use the larger case counts (`--full`). */
  readonly full: boolean;
  /** The subject under test. Its hooks decide what a check can do. */
  readonly subject?: Subject;
  /** Which scenarios to run. */
  readonly lives?: LifeSettings;
  /** How many handles and running hooks the check may have at once. Infinity without a limit. */
  readonly handles?: number;
  /** Whether the subject has `steps`. */
  readonly hasSteps: boolean;
  /** Opens another fresh store. `onStep` receives its steps, including those of opening it. */
  openAnother(onStep?: StepListener): Promise<Instance>;
  /**
   * Like `openAnother`. If the subject has an `endpoint`, the first handle connects through a
   * relay.
   */
  openRelayed?(onStep?: StepListener): Promise<Instance>;
  /** Like `openRelayed`, but opens nothing: the store's first `reopen` must create it. */
  prepareRelayed?(): Promise<Instance>;
  /** Opens fresh stores whose directories and names start with that of the first one. */
  openRelated?(): Promise<readonly Instance[]>;
  /** Calls the subject's `openExisting`, each time for the same store, which was never created. */
  openMissing?(): Promise<StoreBackend>;
  /** Ends the check as skipped. A skipped MUST makes its profile `partial`. */
  skip(reason: string): never;
  /** Ends the check as not applicable to this backend. This does not affect the verdict. */
  notApplicable?(reason: string): never;
  /** Adds a remark to the report, such as "ran 12 of 40 sequences". */
  note?(text: string): void;
}
