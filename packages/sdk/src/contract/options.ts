/** The options of each operation. */

import type { SnapshotFacts } from "./facts.ts";
import type { Cursor, ResourceRef, Revision } from "./resource.ts";

/** Options for operations that only read. */
export interface ReadOptions {
  /** Cancels the call, which then rejects with `aborted`. */
  readonly signal?: AbortSignal;
}

/** Options of live. */
export interface LiveOptions extends ReadOptions {
  /**
   * If true, the backend may leave everything but `status` and `metadata` out of the result's
   * `object`. Set it when you poll. Default: false.
   */
  readonly statusOnly?: boolean;
}

/** Options of snapshot. */
export interface SnapshotOptions extends ReadOptions {
  /**
   * Called once, before the snapshot is returned, with what its bytes do not say. Pass the facts to
   * `restore`. A backend that knows none need not call it.
   */
  readonly onFacts?: (facts: SnapshotFacts) => void;
}

/** Options of restore. */
export interface RestoreOptions extends ReadOptions {
  /**
   * What `onFacts` got with the snapshot. Default: the facts that a file of `engenho snapshot` or
   * `saveSnapshot` has noted, and otherwise none.
   */
  readonly facts?: SnapshotFacts;
  /** Also writes finished Jobs and Pods, which then run again. Default: false. */
  readonly runFinished?: boolean;
  /**
   * Called before any write, for each finished Job or Pod that is left out because the store would
   * run it. What the store has under that name stays.
   */
  readonly onSkipped?: (ref: ResourceRef) => void;
  /**
   * Set to false if you will not modify the snapshot's bytes until the restore settles. The backend
   * can then skip a synchronous copy, which blocks the event loop for a large snapshot. Default:
   * true.
   */
  readonly copy?: boolean;
  /**
   * Called for each resource that the snapshot lacks but the restore keeps. It is outside the scope
   * in `facts`, or the system would delete other objects with it: for example, a Namespace in a
   * cluster that still holds objects. The restore still succeeds.
   */
  readonly onKept?: (ref: ResourceRef, reason: string) => void;
  /**
   * Called with each warning about an entry, such as a claim that will not get its volume back. The
   * line starts with the resource. What `validateRestore` predicts comes before any write.
   */
  readonly onWarning?: (warning: string) => void;
}

/** Options for list. `labelSelector`, `limit` and `after` require the `selection` capability. */
export interface ListOptions extends ReadOptions {
  /**
   * Only manifests whose `metadata.labels` match, as with `kubectl get -l`:
   * `app=web,tier in (a, b),!old`.
   */
  readonly labelSelector?: string;
  /** The maximum number of items. The result's `more` field says whether others follow. */
  readonly limit?: number;
  /**
   * Start after this reference, usually the last item of the previous page. Pages may show
   * different instants.
   */
  readonly after?: ResourceRef;
  /**
   * Lists the resources as they were at this earlier position. A store that does not have that
   * state rejects with `unsupported`, or ignores the option, which the result's `position` shows.
   */
  readonly atPosition?: string;
}

/** Options of apply and delete. */
export interface WriteOptions {
  /**
   * Cancels the wait. The error's outcome is `none` if the write had not been sent to the system
   * yet, and `unknown` otherwise.
   */
  readonly signal?: AbortSignal;
  /**
   * Write only if the resource has this revision, and otherwise reject with `conflict`. On apply,
   * `"absent"` means create only. Default: write unconditionally.
   */
  readonly ifRevision?: Revision | "absent";
}

/** Options of delete. */
export interface DeleteOptions extends WriteOptions {
  /**
   * With false, a delete that the system has accepted but not finished rejects at once with
   * `timeout` and outcome `pending`. A backend may ignore it. Default true: wait for the backend's
   * time limit first.
   */
  readonly wait?: boolean;
  /**
   * How long a running resource gets to stop before it is killed, in whole seconds. A backend may
   * ignore it. It can also shorten a pending delete, which refuses every other write. Default: what
   * the manifest says.
   */
  readonly gracePeriodSeconds?: number;
}

/** Options of watch. */
export interface WatchOptions {
  /** Ends the iteration when aborted. */
  readonly signal?: AbortSignal;
  /** Resume after this cursor instead of replaying the current state. */
  readonly since?: Cursor;
  /**
   * How many events the writers may get ahead of the consumer before it gets a `reset`. Reading the
   * initial state counts as keeping up. Default: 1,024.
   */
  readonly bufferLimit?: number;
  /**
   * Leaves out corrupt entries instead of rejecting with `corrupt`. `diagnostics().damaged` lists
   * them. Default: false.
   */
  readonly skipDamaged?: boolean;
}
