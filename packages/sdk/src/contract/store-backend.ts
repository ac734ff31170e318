/** The StoreBackend interface. */

/// <reference lib="esnext.disposable" preserve="true" />

import type { Capabilities } from "./capabilities.ts";
import type { LiveState } from "./live-state.ts";
import type { LogOptions, LogStream } from "./logs.ts";
import type { ApiResource, KeptResource, RemovalPlan } from "./managed.ts";
import type {
  DeleteOptions,
  ListOptions,
  LiveOptions,
  ReadOptions,
  RestoreOptions,
  SnapshotOptions,
  WatchOptions,
  WriteOptions,
} from "./options.ts";
import type {
  ApplyResult,
  Resource,
  ResourceFormat,
  ResourceList,
  ResourceRef,
  ValidationResult,
} from "./resource.ts";
import type { Watch } from "./watch.ts";

/** A backend's internal state, for monitoring and debugging. Backends may add fields. */
export interface Diagnostics {
  /** The version of the contract. */
  readonly contract: 1;
  /** The backend's name. */
  readonly backend: string;
  /** In the state `failed`, every operation is `unavailable` until the store is reopened. */
  readonly state: "open" | "failed" | "closing" | "closed";
  /** The most recent error from an operation or from the system, as one line, or null. */
  readonly lastError: string | null;
  /** Current counts. */
  readonly counts: {
    /** Stored resources. */
    readonly resources: number;
    /** Open watches. */
    readonly subscribers: number;
    /** Corrupt entries, which {@link Diagnostics.damaged} lists. */
    readonly damaged: number;
  };
  /** Corrupt entries. Applying, deleting or restoring the resource repairs them. */
  readonly damaged: readonly {
    /** The entry's location, such as a path or a key. */
    readonly where: string;
    /** What is wrong with it, in one line. */
    readonly reason: string;
    /** True if access to it was denied. It may be intact, so correct its permissions instead. */
    readonly denied?: boolean | undefined;
  }[];
  /** Backend-specific fields. */
  readonly [extra: string]: unknown;
}

/**
 * A store of resources. Operations never throw synchronously. They reject with a `BackendError`, or
 * with a TypeError for an argument of the wrong type. docs/specification.md lists the exact
 * requirements.
 */
export interface StoreBackend extends AsyncDisposable {
  /** The backend's name in messages, such as `in-memory` or `filesystem`. */
  readonly name: string;
  /** What the backend supports and guarantees. It does not change while the backend is open. */
  readonly capabilities: Capabilities;

  /**
   * Creates or completely replaces the resource that the body declares. Once the call resolves, the
   * write is as durable as `capabilities.durability` says, and every later read on this handle sees
   * it.
   */
  apply(format: ResourceFormat, body: Uint8Array, options?: WriteOptions): Promise<ApplyResult>;

  /**
   * Reads a resource: its exact bytes in the format it was applied in, a lossless translation in
   * another format, or its envelope in `native`. Rejects with `not_found`, or with
   * `unsupported_format` if it cannot be translated.
   */
  get(ref: ResourceRef, format: ResourceFormat, options?: ReadOptions): Promise<Resource>;

  /**
   * Lists the resources of a kind in one namespace. With `undefined`, lists all namespaces and
   * cluster-scoped resources. An item that cannot be translated is returned in its stored format.
   */
  list(
    kind: string,
    namespace: string | undefined,
    format: ResourceFormat,
    options?: ListOptions,
  ): Promise<ResourceList>;

  /**
   * Removes a resource and resolves when it is gone. Rejects with `not_found` if it does not exist.
   */
  delete(ref: ResourceRef, options?: DeleteOptions): Promise<void>;

  /**
   * Watches a kind. Delivers the current resources as `added` events in list order, then a
   * `bookmark`, then the changes. If other clients write to the store, rapid changes to one
   * resource may arrive as one event. A consumer that falls behind gets a `reset`.
   */
  watch(
    kind: string,
    namespace: string | undefined,
    format: ResourceFormat,
    options?: WatchOptions,
  ): Promise<Watch>;

  /**
   * Returns all resources as bytes that any backend can {@link restore}. Equal states produce equal
   * bytes.
   */
  snapshot(options?: SnapshotOptions): Promise<Uint8Array>;

  /** Replaces the store's contents with a snapshot. An invalid snapshot changes nothing. */
  restore(snapshot: Uint8Array, options?: RestoreOptions): Promise<void>;

  /**
   * Returns a resource's runtime state, such as whether it is ready. Only backends whose system
   * runs resources have this method. Rejects with `not_found` if the resource does not exist. Its
   * errors have no `verb`.
   *
   * @example
   * const state = await backend.live?.({ kind: "Deployment", name: "web", namespace: "shop" });
   * if (state?.ready === false) console.log(state.reason);
   */
  live?(ref: ResourceRef, options?: LiveOptions): Promise<LiveState>;

  /**
   * Reads what a running resource has printed. Only backends whose system runs resources have this
   * method. Rejects with `not_found` if the resource does not exist, with `unsupported` for a kind
   * without logs, and with `invalid_reference` for a container that is not named, unknown or not
   * started yet. Closing the store ends the stream. Its errors have no `verb`.
   */
  logs?(ref: ResourceRef, options?: LogOptions): Promise<LogStream>;

  /**
   * Checks a manifest as {@link apply} does, and writes nothing. Rejects with the error that the
   * apply would get for its content, usually `invalid_manifest`. Every backend from `createBackend`
   * has it.
   */
  validate?(
    format: ResourceFormat,
    body: Uint8Array,
    options?: ReadOptions,
  ): Promise<ValidationResult>;

  /**
   * Returns the sorted kinds that have at least one resource, as fresh as a list. Every backend
   * from `createBackend` has it.
   */
  kinds?(options?: ReadOptions): Promise<readonly string[]>;

  /**
   * The kinds that the system serves now and this store can hold. Only backends whose system
   * defines the kinds have it.
   */
  apiResources?(options?: ReadOptions): Promise<readonly ApiResource[]>;

  /**
   * Which of `plan.removing` a restore would keep, and why. It changes nothing. A backend without
   * this method keeps nothing: its restore is exact.
   */
  wouldKeep?(plan: RemovalPlan, options?: ReadOptions): Promise<readonly KeptResource[]>;

  /**
   * Fails as `restore` would before its first write, and otherwise returns its warnings. It changes
   * nothing. Only backends whose system checks entries have it.
   */
  validateRestore?(snapshot: Uint8Array, options?: RestoreOptions): Promise<readonly string[]>;

  /** How many resources the store holds, without I/O. */
  resourceCount(): number;

  /** How many watches are open, without I/O. */
  subscriberCount(): number;

  /** Returns the backend's internal state, without I/O. It also works after close. */
  diagnostics(): Diagnostics;

  /**
   * Waits for accepted writes (up to a time limit), ends all watches and releases resources.
   * Idempotent.
   */
  close(): Promise<void>;
}
