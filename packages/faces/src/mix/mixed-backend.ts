/** The store that `mix` returns. It passes each call to the relevant parts and joins their results. */

import {
  type AdapterRegistry,
  type ApplyResult,
  BackendError,
  type Capabilities,
  checkBytes,
  checkFormat,
  checkListOptions,
  checkLogOptions,
  checkReadOptions,
  checkText,
  checkWatchOptions,
  checkWriteOptions,
  decodeSnapshot,
  type DeleteOptions,
  type Diagnostics,
  Domain,
  encodeSnapshot,
  type ListOptions,
  type LiveState,
  type LogOptions,
  type LogStream,
  type ReadOptions,
  type Resource,
  type ResourceFormat,
  type ResourceList,
  type ResourceRef,
  type RestoreOptions,
  type StoreBackend,
  type ValidationResult,
  type Verb,
  type Watch,
  type WatchOptions,
  type WriteOptions,
} from "@engenho/sdk";
import { joinDiagnostics } from "./diagnostics.ts";
import { draftFor, validateIn } from "./draft.ts";
import { Gate } from "./gate.ts";
import { joinApiResources, joinKinds, joinLists } from "./joined-list.ts";
import { readParts } from "./joined-read.ts";
import { joinWatches } from "./join-watches.ts";
import { withoutPosition } from "./positions.ts";
import { reportError } from "./report-error.ts";
import { checkedEntries, keptByParts, restoreParts } from "./restore.ts";
import type { Placement } from "./routing.ts";
import { liveStateOf, logsOf } from "./runtime-state.ts";
import { settledWithin } from "./waiting.ts";

/** How long `close` waits for accepted writes before it closes the parts. The SDK uses the same limit. */
const closeTimeoutMs = 10_000;

export interface MixedParts {
  readonly name: string;
  readonly placement: Placement;
  readonly capabilities: Capabilities;
  readonly adapters: AdapterRegistry;
  readonly defaultNamespace?: string | undefined;
  /** Reported in the diagnostics. */
  readonly routeProblems?: readonly string[];
}

/** Create it with `mix`, which validates the routes and the parts first. */
export class MixedBackend implements StoreBackend {
  readonly name: string;
  readonly capabilities: Capabilities;
  /** Present if any part has it. */
  declare readonly live?: NonNullable<StoreBackend["live"]>;
  /** Present if any part has it. */
  declare readonly logs?: NonNullable<StoreBackend["logs"]>;
  /** Present only if every part has it. */
  declare readonly kinds?: NonNullable<StoreBackend["kinds"]>;
  /** Present if any part has it. */
  declare readonly apiResources?: NonNullable<StoreBackend["apiResources"]>;
  /** Present if any part has it. */
  declare readonly wouldKeep?: NonNullable<StoreBackend["wouldKeep"]>;
  readonly #placement: Placement;
  readonly #adapters: AdapterRegistry;
  readonly #defaultNamespace: string | undefined;
  readonly #routeProblems: readonly string[];
  readonly #domain: Domain;
  readonly #gate: Gate = new Gate();
  readonly #watches = new Set<Watch>();
  #restoring: Promise<unknown> = Promise.resolve();
  #closing: Promise<void> | undefined;
  #isClosed = false;
  #lastError: string | null = null;

  constructor({
    name,
    placement,
    capabilities,
    adapters,
    defaultNamespace,
    routeProblems = [],
  }: MixedParts) {
    this.name = name;
    this.capabilities = capabilities;
    this.#placement = placement;
    this.#adapters = adapters;
    this.#defaultNamespace = defaultNamespace;
    this.#routeProblems = routeProblems;
    this.#domain = new Domain(capabilities, defaultNamespace);
    if (placement.parts.some((part) => part.live !== undefined))
      this.live = (ref, options = {}) => this.#live(ref, options);
    if (placement.parts.some((part) => part.logs !== undefined))
      this.logs = (ref, options = {}) => this.#logs(ref, options);
    if (placement.parts.every((part) => part.kinds !== undefined))
      this.kinds = (options = {}) =>
        this.#inspect(options, () => joinKinds(this.#gate, placement, options));
    if (placement.parts.some((part) => part.apiResources !== undefined))
      this.apiResources = (options = {}) =>
        this.#inspect(options, () => joinApiResources(placement, options));
    if (placement.parts.some((part) => part.wouldKeep !== undefined))
      this.wouldKeep = (plan, options = {}) =>
        this.#inspect(options, () => keptByParts(placement, plan, options));
  }

  apply(
    format: ResourceFormat,
    body: Uint8Array,
    options: WriteOptions = {},
  ): Promise<ApplyResult> {
    return this.#perform("apply", undefined, (setRef) => {
      checkFormat(format);
      checkBytes("body", body);
      checkWriteOptions("apply", options);
      this.#admit("apply", options);
      const draft = draftFor(format, body, this.#domain, this.#adapters);
      setRef(draft.ref);
      const write = options.ifRevision === "absent" ? "create" : "replace";
      if (options.ifRevision !== undefined) this.#domain.precondition(write, draft.ref.kind);
      const part = this.#placement.partOf(draft.ref);
      const given = draft.bodyFor(part);
      return this.#write(() => part.apply(given.format, given.body, options), options);
    });
  }

  /** For a part without `validate`, only the mix's own checks apply. */
  validate(
    format: ResourceFormat,
    body: Uint8Array,
    options: ReadOptions = {},
  ): Promise<ValidationResult> {
    return this.#perform("apply", undefined, (setRef) => {
      checkFormat(format);
      checkBytes("body", body);
      checkReadOptions(options);
      this.#admit("apply", options);
      const draft = draftFor(format, body, this.#domain, this.#adapters);
      setRef(draft.ref);
      return validateIn(this.#placement.partOf(draft.ref), draft, options);
    });
  }

  get(ref: ResourceRef, format: ResourceFormat, options: ReadOptions = {}): Promise<Resource> {
    return this.#perform("get", ref, (setRef) => {
      checkFormat(format);
      checkReadOptions(options);
      this.#admit("get", options);
      const full = this.#domain.reference(ref);
      setRef(full);
      this.#domain.format(format, full.kind);
      return this.#placement.partOf(full).get(full, format, options).then(withoutPosition);
    });
  }

  list(
    kind: string,
    namespace: string | undefined,
    format: ResourceFormat,
    options: ListOptions = {},
  ): Promise<ResourceList> {
    return this.#perform("list", undefined, () => {
      checkListOptions(options);
      const parts = this.#admitScope("list", kind, namespace, format, options);
      if (
        !this.capabilities.selection &&
        (options.labelSelector ?? options.limit ?? options.after) !== undefined
      )
        throw new BackendError(
          "unsupported",
          "not every part supports labelSelector, limit and after",
        );
      return joinLists(this.#gate, this.#placement, parts, options, (part, given) =>
        part.list(kind, namespace, format, given),
      );
    });
  }

  delete(ref: ResourceRef, options: DeleteOptions = {}): Promise<void> {
    return this.#perform("delete", ref, (setRef) => {
      checkWriteOptions("delete", options);
      this.#admit("delete", options);
      const full = this.#domain.reference(ref);
      setRef(full);
      if (options.ifRevision !== undefined) this.#domain.precondition("delete", full.kind);
      return this.#write(() => this.#placement.partOf(full).delete(full, options), options);
    });
  }

  watch(
    kind: string,
    namespace: string | undefined,
    format: ResourceFormat,
    options: WatchOptions = {},
  ): Promise<Watch> {
    return this.#perform("watch", undefined, async () => {
      checkWatchOptions(options);
      const parts = this.#admitScope("watch", kind, namespace, format, options);
      const watch = await joinWatches(parts, options, {
        scope: this.#placement,
        canResume: this.capabilities.resume,
        watch: (part, given) => part.watch(kind, namespace, format, given),
        isPlaced: (ref, part) => this.#placement.partOf(ref) === part,
        restored: () => this.#restored(),
        ended: (part) => this.#endedBy(part),
        reported: (error) => this.#reported(error, "watch"),
        opened: (one) => void this.#watches.add(one),
        closed: (one) => void this.#watches.delete(one),
      });
      if (this.#closing !== undefined) await watch.close();
      return watch;
    });
  }

  snapshot(options: ReadOptions = {}): Promise<Uint8Array> {
    return this.#perform("snapshot", undefined, async () => {
      checkReadOptions(options);
      this.#admit("snapshot", options);
      const { parts } = this.#placement;
      const snapshots = await readParts(this.#gate, parts, options, (part, given) =>
        part.snapshot(given),
      );
      const entries = snapshots.flatMap(([part, bytes]) =>
        decodeSnapshot(bytes).filter(({ ref }) => this.#placement.partOf(ref) === part),
      );
      return encodeSnapshot(entries);
    });
  }

  restore(snapshot: Uint8Array, options: RestoreOptions = {}): Promise<void> {
    return this.#perform("restore", undefined, async () => {
      checkBytes("snapshot", snapshot);
      checkReadOptions(options);
      this.#admit("restore", options);
      // Queue it synchronously, so that no later write, close or reopened watch overtakes it.
      const bytes = options.copy === false ? snapshot : new Uint8Array(snapshot);
      const restore = (): Promise<void> => this.#restore(bytes, options);
      const restoring = this.#gate.run("restore", restore, options.signal);
      // Drop the results. Otherwise each promise would keep all earlier ones in memory.
      this.#restoring = Promise.allSettled([this.#restoring, restoring]).then(() => {});
      await restoring;
    });
  }

  resourceCount(): number {
    return this.#placement.parts.reduce((sum, part) => sum + part.resourceCount(), 0);
  }

  subscriberCount(): number {
    return this.#watches.size;
  }

  diagnostics(): Diagnostics {
    const isOpen = this.#closing === undefined;
    return joinDiagnostics(this.#placement.parts, {
      backend: this.name,
      state: isOpen ? undefined : this.#isClosed ? "closed" : "closing",
      lastError: this.#lastError,
      subscribers: this.#watches.size,
      routeProblems: this.#routeProblems,
    });
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(): Promise<void> {
    // `#closing` is set at the first await. From then on, new calls are rejected.
    const ending = [...this.#watches].map((watch) => watch.close());
    await Promise.all(ending);
    // Writes that are queued behind a read were already accepted, so let them finish first.
    const accepted = this.#gate.run("write", async () => {});
    await settledWithin(accepted, closeTimeoutMs);
    const closed = await Promise.allSettled(this.#placement.parts.map((part) => part.close()));
    this.#isClosed = true;
    const failed = closed.find((one) => one.status === "rejected");
    if (failed !== undefined) throw this.#reported(failed.reason, "close");
  }

  /** Runs an optional read method. Its errors are reported as those of `list`. */
  #inspect<T>(options: ReadOptions, read: () => Promise<T>): Promise<T> {
    return this.#perform("list", undefined, () => {
      checkReadOptions(options);
      this.#admit("list", options);
      return read();
    });
  }

  #live(ref: ResourceRef, options: ReadOptions): Promise<LiveState> {
    return this.#perform("live", ref, async (setRef) => {
      checkReadOptions(options);
      this.#admit("get", options);
      const full = this.#domain.reference(ref);
      setRef(full);
      return liveStateOf(this.#placement.partOf(full), full, options);
    });
  }

  #logs(ref: ResourceRef, options: LogOptions): Promise<LogStream> {
    return this.#perform("logs", ref, async (setRef) => {
      checkLogOptions(options);
      this.#admit("get", options);
      const full = this.#domain.reference(ref);
      setRef(full);
      return logsOf(this.#placement.partOf(full), full, options);
    });
  }

  async #restore(snapshot: Uint8Array, options: RestoreOptions): Promise<void> {
    const limits = {
      name: this.name,
      capabilities: this.capabilities,
      adapters: this.#adapters,
      defaultNamespace: this.#defaultNamespace,
    };
    const entries = await checkedEntries(snapshot, limits, options);
    await restoreParts(this.#placement, entries, options);
  }

  /** Resolves when no restore is running, including any that start while it waits. */
  async #restored(): Promise<void> {
    let last: Promise<unknown> | undefined;
    while (last !== this.#restoring) {
      last = this.#restoring;
      await last;
    }
  }

  /** Writes wait while several parts are read or restored. */
  #write<T>(task: () => Promise<T>, { signal }: ReadOptions): Promise<T> {
    return this.#gate.run("write", task, signal);
  }

  /** Runs an operation, and adds the backend name, the verb and the reference to any error. */
  async #perform<T>(
    verb: Verb | "live" | "logs",
    ref: ResourceRef | undefined,
    task: (setRef: (ref: ResourceRef) => void) => Promise<T>,
  ): Promise<T> {
    let subject = ref;
    try {
      return await task((known) => void (subject = known));
    } catch (error) {
      if (error instanceof TypeError) throw error;
      throw this.#reported(error, verb, subject);
    }
  }

  #reported(
    error: unknown,
    verb: Verb | "live" | "logs" | "close",
    ref?: ResourceRef,
  ): BackendError {
    const isOpen = this.#closing === undefined;
    const reported = reportError(error, { backend: this.name, verb, ref, isOpen });
    this.#lastError = reported.message;
    return reported;
  }

  /** A part's watch ends when the mix closes, which is expected, or when the part is lost, which is an error. */
  #endedBy(part: StoreBackend): Error | undefined {
    if (this.#closing !== undefined) return undefined;
    const details = {
      backend: part.name,
      verb: "watch",
      outcome: "none",
      retryable: false,
    } as const;
    return new BackendError("unavailable", `${part.name} was closed`, details);
  }

  /** Rejects a call if the mix is closed, the verb is unsupported or the signal is already aborted. */
  #admit(verb: Verb, { signal }: ReadOptions): void {
    if (this.#closing !== undefined) throw new BackendError("closed", "the backend is closed");
    if (!this.capabilities.verbs.includes(verb))
      throw new BackendError("unsupported", "not every part supports it");
    if (signal?.aborted !== true) return;
    const reason = "the caller's signal was aborted; nothing was done";
    throw new BackendError("aborted", reason, { cause: signal.reason });
  }

  /** Checks the arguments of a list or watch, and returns the parts that it must cover. */
  #admitScope(
    verb: "list" | "watch",
    kind: string,
    namespace: string | undefined,
    format: ResourceFormat,
    options: ReadOptions,
  ): readonly StoreBackend[] {
    checkText("kind", kind);
    if (namespace !== undefined) checkText("namespace", namespace);
    checkFormat(format);
    this.#admit(verb, options);
    this.#domain.scope(kind, namespace);
    this.#domain.format(format, kind);
    return this.#placement.partsOf(kind, namespace);
  }
}
