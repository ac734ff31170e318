/**
 * Scans files that may have changed and reports the changes. Results that raced with our own writes
 * are discarded.
 */

import { lstat } from "node:fs/promises";
import type { StoreChange } from "@engenho/sdk";
import { mapLimited } from "@engenho/sdk/internal";
import type { DurableTree } from "../durable-tree.ts";
import { metaFile } from "../internal-directories.ts";
import { mayBeResource, pathIn, walkTree } from "../load-tree.ts";
import type { KnownFiles, Observation } from "./known-files.ts";
import { inspectFile } from "./inspect-file.ts";
import { TreeWatcher } from "./tree-watcher.ts";

/** Changes come in bursts, so a scan waits this many milliseconds for more. */
const debounceMs = 20;
/**
 * An unreadable file may be half written. It counts as corrupt after staying unchanged for this
 * long.
 */
const settleMs = 200;
const filesAtOnce = 16;

/** The result of a scan. `lost` means that the store must be reloaded. */
export type ScanReport =
  | { readonly type: "changes"; readonly changes: readonly StoreChange[] }
  | { readonly type: "lost"; readonly reason: string };

/** Runs one scan at a time, each covering all dirty paths. */
export class TreeScanner {
  readonly #tree: DurableTree;
  readonly #known: KnownFiles;
  readonly #rescanMs: number;
  readonly #report: (report: ScanReport) => void;
  readonly #watcher: TreeWatcher;
  /** Paths that the next scan checks. */
  readonly #dirty = new Set<string>();
  /** The number of this store's writes in flight, by path. */
  readonly #busy = new Map<string, number>();
  /** Paths that this store wrote during the current scan. Their scan results are stale. */
  readonly #written = new Set<string>();
  /** The stamps of unreadable files that may still be half written, by path. */
  readonly #suspects = new Map<string, string>();
  /** Incremented to invalidate the scan in progress. */
  #epoch = 0;
  #holds = 0;
  #isStopped = true;
  #rescanIsDue = false;
  #rescans = 0;
  #lastError: string | null = null;
  #work: Promise<void> = Promise.resolve();
  #scanTimer: ReturnType<typeof setTimeout> | undefined;
  #rescanTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    tree: DurableTree,
    known: KnownFiles,
    rescanMs: number,
    report: (report: ScanReport) => void,
  ) {
    this.#tree = tree;
    this.#known = known;
    this.#rescanMs = rescanMs;
    this.#report = report;
    this.#watcher = new TreeWatcher(tree.root, {
      onChange: (path) => void this.#onPathChanged(path),
      onUnknownChange: () => this.#schedule(true),
    });
  }

  /** For diagnostics. */
  get status(): Readonly<Record<string, unknown>> {
    const { directories, lastError } = this.#watcher.status;
    return {
      watched: directories,
      rescans: this.#rescans,
      lastError: this.#lastError ?? lastError,
    };
  }

  /** Starts watching and scans the whole tree once, to catch changes made since it was loaded. */
  async begin(): Promise<void> {
    this.#isStopped = false;
    this.#rescanIsDue = true;
    await this.#next();
  }

  /** Stops scanning until the next start. */
  stop(): void {
    this.#isStopped = true;
    this.#epoch++;
    clearTimeout(this.#scanTimer);
    clearTimeout(this.#rescanTimer);
    this.#scanTimer = undefined;
  }

  async close(): Promise<void> {
    this.stop();
    await this.#work;
    this.#watcher.close();
  }

  /** Pauses scanning and invalidates the current scan. Returns a function that resumes it. */
  hold(): () => void {
    if (this.#holds++ === 0) this.#written.clear();
    this.#epoch++;
    return () => {
      for (const path of this.#written) {
        this.#known.invalidate(path);
        this.#dirty.add(path);
      }
      this.#holds--;
      this.#schedule(true);
    };
  }

  /** Marks paths as being written by this store. Returns a function to call when the write ends. */
  writing(paths: ReadonlySet<string>): () => void {
    for (const path of paths) {
      this.#busy.set(path, (this.#busy.get(path) ?? 0) + 1);
      this.#written.add(path);
    }
    return () => {
      for (const path of paths) {
        const others = (this.#busy.get(path) ?? 1) - 1;
        if (others === 0) this.#busy.delete(path);
        else this.#busy.set(path, others);
        this.#written.add(path);
        this.#dirty.add(path);
      }
      this.#schedule();
    };
  }

  async #onPathChanged(path: string): Promise<void> {
    if (this.#watcher.has(path)) {
      this.#watcher.forget(path); // a different directory may have this name now
      this.#schedule(true);
    } else if (mayBeResource(path)) {
      this.#dirty.add(this.#known.spell(path));
      this.#schedule();
    } else if (path.endsWith(`/${metaFile}`) || (await this.#isDirectory(path))) {
      this.#schedule(true);
    }
  }

  async #isDirectory(path: string): Promise<boolean> {
    const found = await lstat(this.#tree.absolute(path)).catch(() => undefined);
    return found?.isDirectory() === true;
  }

  #schedule(withRescan = false): void {
    this.#rescanIsDue ||= withRescan;
    if (this.#isStopped || this.#holds > 0) return;
    this.#scanTimer ??= setTimeout(() => void this.#next(), debounceMs).unref();
  }

  #next(): Promise<void> {
    clearTimeout(this.#scanTimer);
    this.#scanTimer = undefined;
    this.#work = this.#work.then(() => this.#scan());
    return this.#work;
  }

  /** Never rejects: paths that fail stay dirty for the next scan. */
  async #scan(): Promise<void> {
    if (this.#isStopped || this.#holds > 0) return;
    const epoch = this.#epoch;
    this.#written.clear();
    let paths: readonly string[] = [];
    try {
      if (this.#rescanIsDue) await this.#rescan();
      paths = [...this.#dirty].filter((path) => !this.#busy.has(path));
      for (const path of paths) this.#dirty.delete(path);
      const observations = new Map<string, Observation | undefined>();
      await mapLimited(paths, filesAtOnce, async (path) => {
        const seen = await inspectFile(this.#tree, path, (stamp) =>
          this.#known.isUnchanged(path, stamp),
        );
        if (seen !== "unchanged") observations.set(path, seen);
      });
      if (epoch === this.#epoch) this.#applyObservations(observations);
      else for (const path of paths) this.#dirty.add(path);
    } catch (error) {
      this.#lastError = error instanceof Error ? error.message : String(error);
      for (const path of paths) this.#dirty.add(path);
    }
  }

  /**
   * Synchronous, so that no write can run between updating the known files and reporting the
   * changes.
   */
  #applyObservations(observations: ReadonlyMap<string, Observation | undefined>): void {
    const changes: StoreChange[] = [];
    for (const [path, observation] of observations) {
      if (this.#written.has(path)) {
        this.#dirty.add(path);
        this.#schedule();
      } else if (this.#hasSettled(path, observation)) {
        const follows = this.#known.take(path, observation);
        if (follows === undefined) {
          const reason = `an external change to ${this.#tree.absolute(path)} affects other files`;
          return this.#report({ type: "lost", reason });
        }
        changes.push(...follows);
      }
    }
    if (changes.length > 0) this.#report({ type: "changes", changes });
  }

  #hasSettled(path: string, observation: Observation | undefined): boolean {
    if (observation?.type !== "damage") {
      this.#suspects.delete(path);
      return true;
    }
    const stamp = `${observation.modified} ${observation.size}`;
    if (this.#suspects.get(path) === stamp) return true;
    this.#suspects.set(path, stamp);
    setTimeout(() => {
      this.#dirty.add(path);
      this.#schedule();
    }, settleMs).unref();
    return false;
  }

  async #rescan(): Promise<void> {
    this.#rescanIsDue = false;
    clearTimeout(this.#rescanTimer);
    this.#rescanTimer = setTimeout(() => this.#schedule(true), this.#rescanMs).unref();
    let known = -1;
    let walk = await walkTree(this.#tree.root, this.#tree.reader);
    // Files created in a directory before it is watched cause no event, so list again until no new
    // directory appears.
    while (known < walk.directories.length) {
      known = walk.directories.length;
      this.#watcher.follow(new Set(["", ...walk.directories]));
      walk = await walkTree(this.#tree.root, this.#tree.reader);
    }
    for (const { directory, names } of walk.envelopes) {
      for (const name of names) this.#dirty.add(this.#known.spell(pathIn(directory, name)));
    }
    for (const path of this.#known.paths()) this.#dirty.add(path);
    this.#rescans++;
  }
}
