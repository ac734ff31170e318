/** Runs the Pods of a store, with the ConfigMaps and Secrets of the same store. */

import {
  BackendError,
  type LiveState,
  type LogSelection,
  referenceKey,
  type ResourceRef,
  type SnapshotFacts,
  type StoredEntry,
} from "@engenho/sdk";
import { checkStoppable } from "../check-stoppable.ts";
import { checkNamespace } from "../manifest.ts";
import {
  endsWithin,
  finishDeletes,
  inBatches,
  OperationQueue,
  retryUntilAborted,
} from "../operations.ts";
import type { RecordedEntry } from "../records.ts";
import type { Removal, Supervisor, SupervisorParts } from "../supervisor.ts";
import { type Configuration, readConfiguration } from "./configuration.ts";
import { type Deletion, livePod } from "./live-pod.ts";
import { openLogs } from "./logs.ts";
import { type ObservedPod, observePod } from "./observe-pod.ts";
import {
  hostNameOf,
  isMarkedForDeletion,
  type Pod,
  readPod,
  sandboxUnitName,
  wasCountedByJob,
} from "./pod.ts";
import { PodDirectory } from "./pod-directory.ts";
import { type Occasion, PodRunner } from "./pod-runner.ts";
import { podScript } from "./pod-script.ts";
import { claimVolumes } from "./render/mount-steps.ts";
import { type PodFiles, renderPodFiles } from "./render/pod-files.ts";
import { renderUnits } from "./render/units.ts";
import { dnsLabel } from "./spec/patterns.ts";
import { type RequestedRuntime, StoreRuntime } from "./store-runtime.ts";

/** A stored Pod, or a deleted one that is still stopping. */
interface TrackedPod {
  readonly pod: Pod;
  /** The reference keys of the ConfigMaps and Secrets that it uses. */
  readonly dependencies: Set<string>;
  deletion?: Deletion;
  /** How its containers ended, once a delete has stopped them. */
  final?: ObservedPod;
}

const maxTimerMs = 2 ** 31 - 1;

/**
 * How long after a grace period the store kills a unit. Doing so at the same time as the Pod's
 * script could kill the command that records the container's end.
 */
const scriptAllowanceMs = 5_000;

export class PodSupervisor implements Supervisor {
  readonly #parts: SupervisorParts;
  readonly #hostname: string;
  readonly #runtime: StoreRuntime;
  readonly #closing = new AbortController();
  readonly #runner: PodRunner;
  readonly #queue = new OperationQueue();
  /** By reference key. */
  readonly #configurations = new Map<string, Configuration>();
  /** By the Pod's name on the host, like `#notRun` and `#drift`. */
  readonly #pods = new Map<string, TrackedPod>();
  readonly #notRun = new Map<string, string>();
  readonly #drift = new Map<string, ReadonlyMap<string, string>>();

  /** @throws BackendError `conflict` if the store has another runtime. */
  constructor(parts: SupervisorParts, hostname: string, requested: RequestedRuntime) {
    this.#parts = parts;
    this.#hostname = hostname;
    this.#runner = new PodRunner(parts, this.#closing.signal);
    const installed = this.#runner
      .list()
      .flatMap((name) => new PodDirectory(parts.root, name).installedRuntime() ?? []);
    this.#runtime = new StoreRuntime(parts.directory, requested, installed);
  }

  async open(entries: readonly RecordedEntry[], damaged: readonly ResourceRef[]): Promise<void> {
    for (const entry of entries) {
      if (entry.ref.kind !== "Pod")
        this.#configurations.set(referenceKey(entry.ref), readConfiguration(entry));
      else await this.#noteRefusal(this.#nameOf(entry.ref), async () => this.#track(entry));
    }
    const pods = [...this.#pods.values()];
    if (this.#parts.readOnly) {
      for (const tracked of pods) this.#report(tracked);
      return;
    }
    const refs = [...entries.map(({ ref }) => ref), ...damaged].filter(
      ({ kind }) => kind === "Pod",
    );
    const wanted = new Set(refs.map((ref) => this.#nameOf(ref)));
    const orphans = this.#runner.list().filter((name) => !wanted.has(name));
    await finishDeletes(orphans, (name) => this.#removeUnits(name), this.#parts.stopTimeoutMs);
    await inBatches(pods, (tracked) => this.#refresh(tracked));
  }

  orderOf({ kind }: ResourceRef): number {
    return kind === "Pod" ? 1 : 0;
  }

  async check(
    entry: StoredEntry,
    restored?: readonly StoredEntry[],
    facts: SnapshotFacts = {},
  ): Promise<readonly string[]> {
    checkNamespace(entry.ref, dnsLabel);
    if (entry.ref.kind !== "Pod") {
      readConfiguration(entry);
      return [];
    }
    const pod = this.#readPod(entry);
    this.#runner.checkOwnership(pod);
    // If a bundler has left out the script's files, this fails before the Pod is stored.
    podScript();
    await Promise.all(renderUnits(pod).map((unit) => this.#parts.validator.validate(unit)));
    if (restored === undefined) return pod.warnings;
    const undone = [...this.#driftOf(entry.ref)].map(
      ([unit, drift]) => `the restore repairs ${unit}: ${drift}`,
    );
    return [...pod.warnings, ...undone, ...this.#restoreWarnings(pod, facts)];
  }

  hasDrifted(ref: ResourceRef): boolean {
    return this.#driftOf(ref).size > 0;
  }

  async run(entry: RecordedEntry): Promise<readonly string[]> {
    if (entry.ref.kind === "Pod") {
      const isRepair = entry.isRestored === true && this.hasDrifted(entry.ref);
      return await this.#run(this.#track(entry), isRepair ? "repair" : "update");
    }
    this.#configurations.set(referenceKey(entry.ref), readConfiguration(entry));
    await this.#refreshDependents(entry.ref);
    return [];
  }

  async confirm(entry: StoredEntry): Promise<readonly string[]> {
    if (entry.ref.kind !== "Pod") return await this.run(entry);
    const tracked = this.#track(entry);
    const { name, warnings } = tracked.pod;
    this.#runner.checkOwnership(tracked.pod);
    const repaired = [...this.#runner.drift(tracked.pod)].map(
      ([unit, drift]) => `${unit} was restored: ${drift}`,
    );
    this.#drift.delete(name);
    return [...warnings, ...repaired, ...(await this.#run(tracked, "repair"))];
  }

  async checkRemoval(ref: ResourceRef): Promise<void> {
    const { autoReload, manager } = this.#parts;
    // The other units stop with the sandbox's, whatever their settings are.
    if (ref.kind === "Pod" && autoReload)
      await checkStoppable([sandboxUnitName(this.#nameOf(ref))], manager);
  }

  async remove(ref: ResourceRef, options: Removal): Promise<void> {
    const { gracePeriodSeconds } = options;
    if (ref.kind !== "Pod") {
      this.#configurations.delete(referenceKey(ref));
      return await this.#refreshDependents(ref);
    }
    const name = this.#nameOf(ref);
    const tracked = this.#pods.get(name);
    const wasStopping =
      tracked !== undefined && (tracked.deletion !== undefined || isMarkedForDeletion(tracked.pod));
    if (tracked !== undefined) {
      const graceSeconds = gracePeriodSeconds ?? tracked.pod.spec.graceSeconds;
      const deadlineMs = Date.now() + graceSeconds * 1_000;
      if (deadlineMs < (tracked.deletion?.deadlineMs ?? Infinity))
        tracked.deletion = { deadlineMs, graceSeconds };
    }
    const removal = this.#removeUnits(name, tracked, options);
    // The Pod's script enforces a shorter period, unless the runtime is still starting the
    // container or an earlier release wrote the script.
    if (wasStopping && gracePeriodSeconds !== undefined) {
      const graceMs = Math.min(gracePeriodSeconds * 1_000 + scriptAllowanceMs, maxTimerMs);
      if (!(await endsWithin(removal, graceMs))) await this.#runner.killStopping(name);
    }
    await removal;
    if (this.#pods.get(name) !== tracked) return;
    this.#pods.delete(name);
    this.#notRun.delete(name);
    this.#drift.delete(name);
  }

  async live(ref: ResourceRef, isStatusOnly: boolean): Promise<Omit<LiveState, "ref"> | undefined> {
    if (ref.kind !== "Pod") return { ready: null, reason: null, object: {} };
    const name = this.#nameOf(ref);
    const tracked = this.#pods.get(name);
    const notRun = this.#notRun.get(name);
    if (tracked === undefined)
      return notRun === undefined ? undefined : { ready: false, reason: notRun, object: {} };
    // `diagnostics()` must not do I/O, so a store that stays open notices drift here.
    if (!this.#queue.isBusy(name)) this.#drift.set(name, this.#runner.drift(tracked.pod));
    return await livePod(await this.#observe(tracked), this.#parts, {
      notRun,
      deletion: tracked.deletion,
      isStatusOnly,
    });
  }

  async logs(
    ref: ResourceRef,
    options: LogSelection,
    signal: AbortSignal,
  ): Promise<AsyncIterable<Uint8Array>> {
    if (ref.kind !== "Pod") throw new BackendError("unsupported", "only a Pod has logs");
    const name = this.#nameOf(ref);
    const tracked = this.#pods.get(name);
    if (tracked === undefined)
      throw new BackendError(
        "invalid_reference",
        `the Pod does not run: ${this.#notRun.get(name) ?? "it has been deleted"}`,
      );
    return await openLogs(
      { root: this.#parts.root, observe: () => this.#observe(tracked) },
      options,
      signal,
    );
  }

  diagnostics(): Readonly<Record<string, unknown>> {
    const notRun = [...this.#notRun].map(([name, reason]) => [sandboxUnitName(name), reason]);
    const drift = [...this.#drift.values()].flatMap((units) => [...units]);
    return { notRun: Object.fromEntries(notRun), drift: Object.fromEntries(drift) };
  }

  close(): void {
    this.#closing.abort();
  }

  #nameOf(ref: ResourceRef): string {
    return hostNameOf(ref, this.#parts.prefix);
  }

  /** A Pod that the host has keeps its runtime, even if the store's is another. */
  #readPod(entry: RecordedEntry): Pod {
    const { prefix, root } = this.#parts;
    const installed = new PodDirectory(root, this.#nameOf(entry.ref)).installedRuntime();
    const isOther = installed !== undefined && installed.name !== this.#runtime.runtime.name;
    const runtime = isOther ? installed : this.#runtime.runtime;
    return readPod(entry, { hostname: this.#hostname, prefix, runtime });
  }

  #driftOf(ref: ResourceRef): ReadonlyMap<string, string> {
    const tracked = ref.kind === "Pod" ? this.#pods.get(this.#nameOf(ref)) : undefined;
    const isStored = tracked !== undefined && tracked.deletion === undefined;
    return isStored ? this.#runner.drift(tracked.pod) : new Map();
  }

  /** Says so if a Pod may run again, or will not run at all. */
  #restoreWarnings(pod: Pod, { finished }: SnapshotFacts): readonly string[] {
    const isLeaving = this.#pods.get(pod.name)?.deletion !== undefined;
    if (pod.spec.restartPolicy === "Always" || isMarkedForDeletion(pod)) return [];
    if (pod.exportedPhase !== undefined) return [];
    if (!isLeaving && !this.#runner.isNew(pod)) return [];
    if (wasCountedByJob(pod))
      return [
        "its Job has counted it, so it does not run again, and shows as ContainerStatusUnknown",
      ];
    return finished === undefined
      ? ["it runs even if it had finished, because the source does not record that"]
      : [];
  }

  #track(entry: RecordedEntry): TrackedPod {
    const tracked = { pod: this.#readPod(entry), dependencies: new Set<string>() };
    this.#pods.set(tracked.pod.name, tracked);
    return tracked;
  }

  #render({ pod, dependencies }: TrackedPod): PodFiles {
    return renderPodFiles(pod, ({ kind, name }) => {
      const key = referenceKey({ ...pod.ref, kind, name });
      dependencies.add(key);
      return this.#configurations.get(key);
    });
  }

  /** Finds out what a writable store would report, without changing anything. */
  #report(tracked: TrackedPod): void {
    const { pod } = tracked;
    this.#drift.set(pod.name, this.#runner.drift(pod));
    if (this.#parts.files.read(sandboxUnitName(pod.name)) !== undefined) return;
    this.#notRun.set(
      pod.name,
      this.#render(tracked).problems[0] ?? "it has no unit: apply it again",
    );
  }

  /** Returns a warning if systemd refuses to start the Pod. */
  #run(tracked: TrackedPod, occasion: Occasion): Promise<readonly string[]> {
    const { pod } = tracked;
    return this.#queue.enqueue(pod.name, async () => {
      // A Pod that is refreshed because its ConfigMap changed may have been replaced or deleted in
      // the meantime.
      if (this.#pods.get(pod.name) !== tracked || tracked.deletion !== undefined) return [];
      const files = this.#render(tracked);
      await this.#runtime.record(claimVolumes(pod).length > 0);
      const notRun = await this.#runner.run(pod, files, occasion);
      if (notRun === undefined) this.#notRun.delete(pod.name);
      else this.#notRun.set(pod.name, notRun);
      this.#drift.set(pod.name, this.#runner.drift(pod));
      // Waiting for a ConfigMap is normal when it comes later in the same file.
      return notRun === undefined || files.problems.includes(notRun) ? [] : [notRun];
    });
  }

  #refresh(tracked: TrackedPod): Promise<void> {
    return this.#noteRefusal(tracked.pod.name, () => this.#run(tracked, "update"));
  }

  #refreshDependents(ref: ResourceRef): Promise<void> {
    return inBatches(this.#dependentsOf(ref), (tracked) => this.#refresh(tracked));
  }

  #dependentsOf(ref: ResourceRef): readonly TrackedPod[] {
    const key = referenceKey(ref);
    return [...this.#pods.values()].filter(
      ({ dependencies, deletion }) => deletion === undefined && dependencies.has(key),
    );
  }

  /**
   * One Pod that cannot run, for example because its unit is masked, must not fail a call about
   * something else.
   */
  async #noteRefusal(name: string, work: () => Promise<unknown>): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (!BackendError.is(error) || error.outcome !== "none") throw error;
      this.#notRun.set(name, error.reason);
    }
  }

  #removeUnits(name: string, tracked?: TrackedPod, options: Removal = {}): Promise<void> {
    const { gracePeriodSeconds: graceSeconds, onFailure } = options;
    const keepStatus = async (): Promise<void> => {
      if (tracked !== undefined) tracked.final ??= await observePod(tracked.pod, this.#parts);
    };
    // This does not wait in the queue, where an earlier delete may be about to stop the containers.
    const graceIsSet = Promise.allSettled(
      graceSeconds === undefined
        ? []
        : [new PodDirectory(this.#parts.root, name).setGracePeriod(graceSeconds)],
    );
    return this.#queue.enqueue(name, async () => {
      await graceIsSet;
      if (tracked !== undefined && graceSeconds !== undefined)
        await this.#runner.allowGracePeriod(tracked.pod, graceSeconds);
      await retryUntilAborted(
        () => this.#runner.remove(name, keepStatus),
        this.#closing.signal,
        onFailure,
      );
    });
  }

  /**
   * Once the directory of a deleted Pod is gone, a new observation would show a Pod that has never
   * started.
   */
  async #observe(tracked: TrackedPod): Promise<ObservedPod> {
    const observed = tracked.final ?? (await observePod(tracked.pod, this.#parts));
    return tracked.final ?? observed;
  }
}
