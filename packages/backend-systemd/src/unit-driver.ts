/** A driver whose resources are stored as records, and run by systemd as units. */

import {
  BackendError,
  type Driver,
  type LiveState,
  type LoadedStore,
  referenceKey,
  type ResourceRef,
  type StoredEntry,
} from "@engenho/sdk";
import { fileError } from "@engenho/sdk/files";
import type { Bus } from "./bus.ts";
import type { Records } from "./records.ts";
import type { Renderer } from "./unit.ts";
import type { UnitRunner } from "./unit-runner.ts";
import type { UnitValidator } from "./unit-validator.ts";

export interface UnitDriverParts {
  readonly bus: Bus;
  readonly records: Records;
  readonly renderer: Renderer;
  readonly runner: UnitRunner;
  readonly validator: UnitValidator;
  /** How long a delete, or opening the store, waits for units to stop. */
  readonly stopTimeoutMs: number;
}

/** How many resources are processed at once when the store opens. Each needs a few calls to systemd. */
const batchSize = 32;

/** Writing the record commits a change. If a crash keeps the units from following, the next open updates them. */
export class UnitDriver implements Driver {
  readonly #parts: UnitDriverParts;
  /** Deleted resources whose units are still stopping, by reference key. */
  readonly #stopping = new Map<string, StoredEntry>();
  /** The revision of each stored resource, by reference key. */
  readonly #revisions = new Map<string, string>();
  /** Why a stored resource is not running, by main unit name. */
  readonly #notRun = new Map<string, string>();

  readonly restoreOrder = (ref: ResourceRef): number => this.#parts.renderer.orderOf(ref);

  constructor(parts: UnitDriverParts) {
    this.#parts = parts;
  }

  async load(): Promise<LoadedStore> {
    const { records, renderer, runner } = this.#parts;
    const { entries, damaged } = await records.load();
    for (const entry of entries) this.#track(entry.ref, entry);
    // The unit of a corrupt record keeps running, because the record may be repaired.
    const wanted = new Set([...entries, ...damaged].map(({ ref }) => renderer.nameOf(ref)));
    const orphans = runner.list().filter((name) => !wanted.has(name));
    await this.#endsInTime(inBatches(orphans, (name) => runner.remove(name)));
    for (const order of [0, 1]) {
      const stage = entries.filter(({ ref }) => this.restoreOrder(ref) === order);
      await inBatches(stage, (entry) => this.#resume(entry));
    }
    return { entries, damaged };
  }

  diagnostics(): Readonly<Record<string, unknown>> {
    return { notRun: Object.fromEntries([...this.#parts.runner.refused, ...this.#notRun]) };
  }

  async read(ref: ResourceRef): Promise<StoredEntry | undefined> {
    return this.#stopping.get(referenceKey(ref)) ?? (await this.#parts.records.read(ref));
  }

  async check(entry: StoredEntry): Promise<void> {
    const { renderer, runner, validator } = this.#parts;
    const { units } = renderer.render(entry);
    runner.checkOwnership(units);
    await Promise.all(units.map((unit) => validator.validate(unit)));
  }

  async put(entry: StoredEntry): Promise<void> {
    await this.#parts.records.put(entry);
    const dependents = this.#track(entry.ref, entry);
    await afterCommit(this.#run(entry));
    for (const dependent of dependents) await this.#resume(dependent);
  }

  async confirm(entry: StoredEntry): Promise<void> {
    this.#parts.runner.checkOwnership(this.#parts.renderer.render(entry).units);
    await this.#run(entry);
  }

  async remove(ref: ResourceRef): Promise<void> {
    const { records, renderer, runner, stopTimeoutMs } = this.#parts;
    const key = referenceKey(ref);
    const name = renderer.nameOf(ref);
    const entry = await records.read(ref).catch(() => undefined);
    await records.remove(ref);
    this.#track(ref, undefined);
    this.#notRun.delete(name);
    if (entry !== undefined) this.#stopping.set(key, entry);
    const removal = afterCommit(runner.remove(name)).finally(() => this.#stopping.delete(key));
    if (await this.#endsInTime(removal)) return;
    const reason = `${name} did not stop within ${stopTimeoutMs} ms; it will be removed when it has stopped`;
    throw new BackendError("timeout", reason, { outcome: "pending" });
  }

  live(ref: ResourceRef): Promise<Omit<LiveState, "ref">> {
    return this.#parts.renderer.inspect(ref);
  }

  async close(): Promise<void> {
    this.#parts.runner.close();
    this.#parts.bus.close();
    this.#parts.records.close();
    this.#parts.validator.close();
  }

  /** Whether the removal ends within `stopTimeoutMs`. If not, it continues in the background, or at the next open. */
  async #endsInTime(removal: Promise<void>): Promise<boolean> {
    const timeout = Promise.withResolvers<boolean>();
    const timer = setTimeout(() => timeout.resolve(false), this.#parts.stopTimeoutMs);
    try {
      return await Promise.race([removal.then(() => true), timeout.promise]);
    } finally {
      clearTimeout(timer);
    }
  }

  /** Runs a stored resource. If its unit is masked or cannot be rendered, records the reason instead of failing the store. */
  async #resume(entry: StoredEntry): Promise<void> {
    try {
      await this.confirm(entry);
    } catch (error) {
      if (!BackendError.is(error) || error.outcome !== "none") throw error;
      this.#notRun.set(this.#parts.renderer.nameOf(entry.ref), error.reason);
    }
  }

  async #run(entry: StoredEntry): Promise<void> {
    const { ref, revision } = entry;
    const name = this.#parts.renderer.nameOf(ref);
    await this.#parts.runner.run(name, revision, () => {
      // A Pod that is rendered again because its ConfigMap changed may have been replaced or deleted in the meantime.
      if (this.#revisions.get(referenceKey(ref)) !== revision) return undefined;
      const rendered = this.#parts.renderer.render(entry);
      if (rendered.waitsFor === undefined) this.#notRun.delete(name);
      else this.#notRun.set(name, `it waits for ${rendered.waitsFor}`);
      return rendered;
    });
  }

  /** Records that a resource was stored or removed, and returns the resources that depend on it. */
  #track(ref: ResourceRef, entry: StoredEntry | undefined): readonly StoredEntry[] {
    if (entry === undefined) this.#revisions.delete(referenceKey(ref));
    else this.#revisions.set(referenceKey(ref), entry.revision);
    return this.#parts.renderer.onChange?.(ref, entry) ?? [];
  }
}

/** Gives any error the outcome `unknown`, because the record has already changed. */
async function afterCommit(work: Promise<void>): Promise<void> {
  await work.catch((error: unknown) => {
    const { code, reason, field } = fileError(error, "update the unit in systemd");
    throw new BackendError(code, reason, { field, outcome: "unknown", cause: error });
  });
}

async function inBatches<Item>(
  items: readonly Item[],
  handle: (item: Item) => Promise<void>,
): Promise<void> {
  for (let start = 0; start < items.length; start += batchSize)
    await Promise.all(items.slice(start, start + batchSize).map(handle));
}
