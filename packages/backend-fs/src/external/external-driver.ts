/**
 * The driver for `externalWrites`: files that other programs add, change or remove become store
 * changes.
 */

import type {
  Driver,
  Expected,
  FeedEvent,
  LoadedStore,
  Position,
  RemoveOptions,
  ResourceRef,
  StoreChange,
  StoredEntry,
  Written,
} from "@engenho/sdk";
import { copyDriver } from "@engenho/sdk/internal";
import type { DurableTree } from "../durable-tree.ts";
import type { FsDriver } from "../fs-driver.ts";
import { timeOf } from "../revision-clock.ts";
import { EventQueue } from "./event-queue.ts";
import { KnownFiles } from "./known-files.ts";
import { type ScanReport, TreeScanner } from "./tree-scanner.ts";

/**
 * Wraps the directory driver with a change stream. The stream carries both this handle's completed
 * writes and the external changes that the scanner finds.
 *
 * @param rescanMs The interval between full scans, which run regardless of inotify events.
 */
export function withExternalWrites(inner: FsDriver, tree: DurableTree, rescanMs: number): Driver {
  return { ...copyDriver(inner), ...copyDriver(new ExternalDriver(inner, tree, rescanMs)) };
}

/** The methods that differ from the directory driver's. */
class ExternalDriver implements Driver {
  /** Also a `Driver`, so that it can be given the arguments that it does not declare. */
  readonly #inner: FsDriver & Driver;
  readonly #known: KnownFiles;
  readonly #queue = new EventQueue();
  readonly #scanner: TreeScanner;
  /** Set when the scanner found a change that needs a full reload. */
  #isLost = false;

  constructor(inner: FsDriver, tree: DurableTree, rescanMs: number) {
    this.#inner = inner;
    this.#known = new KnownFiles(tree.root, inner.index);
    this.#scanner = new TreeScanner(tree, this.#known, rescanMs, (report) =>
      this.#onScanReport(report),
    );
  }

  async load(): Promise<LoadedStore> {
    // Events emitted from now on are newer than this load, so the SDK applies them on top of it.
    const position = this.#queue.startOver();
    const resume = this.#scanner.hold();
    try {
      const { store, found } = await this.#inner.loadFound();
      this.#known.replaceAll(found);
      this.#isLost = false;
      return { ...store, position, consistent: true };
    } finally {
      resume();
    }
  }

  async changes(from: Position, signal: AbortSignal): Promise<AsyncIterable<FeedEvent>> {
    if (this.#isLost) this.#queue.emitGap("the directory could not be read");
    await this.#scanner.begin();
    return this.#queue.after(from, signal);
  }

  put(entry: StoredEntry, expected: Expected, signal: AbortSignal | undefined): Promise<Written> {
    const { ref, envelope, revision } = entry;
    return this.#writing(ref, async (paths) => {
      await this.#inner.put(entry, expected, signal);
      for (const path of paths) this.#known.delete(path);
      this.#known.set(this.#pathOf(ref), ref, {
        modified: timeOf(revision),
        size: envelope.length,
      });
      return [{ type: "put", entry }];
    });
  }

  remove(
    ref: ResourceRef,
    expected: Expected,
    signal: AbortSignal | undefined,
    options?: RemoveOptions,
  ): Promise<Written> {
    return this.#writing(ref, async (paths) => {
      await this.#inner.remove(ref, expected, signal, options);
      for (const path of paths) this.#known.delete(path);
      return [{ type: "remove", ref }];
    });
  }

  async replaceAll(entries: readonly StoredEntry[]): Promise<Written> {
    const resume = this.#scanner.hold();
    try {
      const before = this.#known.references();
      const damaged = this.#known.damagedPaths();
      await this.#inner.replaceAll(entries);
      this.#known.clear();
      const changes: StoreChange[] = [
        ...before.map((ref) => ({ type: "remove", ref }) as const),
        ...damaged.map((where) => ({ type: "mended", where }) as const),
      ];
      for (const entry of entries) {
        const stamp = { modified: timeOf(entry.revision), size: entry.envelope.length };
        this.#known.set(this.#pathOf(entry.ref), entry.ref, stamp);
        changes.push({ type: "put", entry });
      }
      return { position: this.#queue.emit(changes) };
    } finally {
      resume();
    }
  }

  async close(): Promise<void> {
    await this.#scanner.close();
    await this.#inner.close();
  }

  diagnostics(): Readonly<Record<string, unknown>> {
    return { ...this.#inner.diagnostics(), externalWrites: this.#scanner.status };
  }

  async #writing(
    ref: ResourceRef,
    write: (paths: ReadonlySet<string>) => Promise<readonly StoreChange[]>,
  ): Promise<Written> {
    const paths = new Set([this.#pathOf(ref), ...this.#inner.index.pathsOf(ref)]);
    const written = this.#scanner.writing(paths);
    try {
      return { position: this.#queue.emit(await write(paths)) };
    } finally {
      written();
    }
  }

  #pathOf(ref: ResourceRef): string {
    return this.#inner.index.layout.pathOf(ref);
  }

  #onScanReport(report: ScanReport): void {
    if (report.type === "changes") this.#queue.emit(report.changes);
    else {
      this.#isLost = true;
      this.#scanner.stop();
      this.#queue.emitGap(report.reason);
    }
  }
}
