/** A Driver whose resources are units: records are the store, and systemd runs what is rendered from them. */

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
import type { Trials } from "./trials.ts";
import type { Renderer } from "./unit.ts";
import type { UnitRunner } from "./unit-runner.ts";

export interface UnitDriverParts {
  readonly bus: Bus;
  readonly records: Records;
  readonly renderer: Renderer;
  readonly runner: UnitRunner;
  readonly trials: Trials;
  /** How long a delete, and the opening, waits for units to stop. */
  readonly stopTimeoutMs: number;
}

/** Writes the record first, which decides. What the runner has missed then is made up for when the store is opened. */
export class UnitDriver implements Driver {
  readonly #parts: UnitDriverParts;
  /** What is removed already, while its unit still stops. */
  readonly #stopping = new Map<string, StoredEntry>();
  /** What is stored, by its key: the revision. */
  readonly #stored = new Map<string, string>();
  /** Units that do not run, each with the reason. */
  readonly #notRun = new Map<string, string>();

  readonly restoreOrder = (ref: ResourceRef): number => this.#parts.renderer.orderOf(ref);

  constructor(parts: UnitDriverParts) {
    this.#parts = parts;
  }

  async load(): Promise<LoadedStore> {
    const { records, renderer, runner } = this.#parts;
    const { entries, damaged } = await records.load();
    for (const entry of entries) this.#note(entry.ref, entry);
    // The unit of a damaged record goes on: the record may be repaired.
    const kept = new Set([...entries, ...damaged].map(({ ref }) => renderer.nameOf(ref)));
    const left = runner.list().filter((name) => !kept.has(name));
    await this.#inTime(inTurns(left, (name) => runner.take(name)));
    for (const order of [0, 1]) {
      const next = entries.filter(({ ref }) => this.restoreOrder(ref) === order);
      await inTurns(next, (entry) => this.#resume(entry));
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
    const { units } = this.#parts.renderer.render(entry);
    this.#parts.runner.admit(units);
    await Promise.all(units.map((unit) => this.#parts.trials.try(unit)));
  }

  async put(entry: StoredEntry): Promise<void> {
    await this.#parts.records.put(entry);
    const others = this.#note(entry.ref, entry);
    await behindCommit(this.#run(entry));
    for (const other of others) await this.#resume(other);
  }

  async confirm(entry: StoredEntry): Promise<void> {
    this.#parts.runner.admit(this.#parts.renderer.render(entry).units);
    await this.#run(entry);
  }

  async remove(ref: ResourceRef): Promise<void> {
    const [key, name] = [referenceKey(ref), this.#parts.renderer.nameOf(ref)];
    const entry = await this.#parts.records.read(ref).catch(() => undefined);
    await this.#parts.records.remove(ref);
    this.#note(ref, undefined);
    this.#notRun.delete(name);
    if (entry !== undefined) this.#stopping.set(key, entry);
    const taken = behindCommit(this.#parts.runner.take(name)).finally(() =>
      this.#stopping.delete(key),
    );
    if (await this.#inTime(taken)) return;
    const reason = `${name} has not stopped within ${this.#parts.stopTimeoutMs} ms, and goes when it has`;
    throw new BackendError("timeout", reason, { outcome: "pending" });
  }

  live(ref: ResourceRef): Promise<Omit<LiveState, "ref">> {
    return this.#parts.renderer.look(ref);
  }

  async close(): Promise<void> {
    this.#parts.runner.close();
    this.#parts.bus.close();
    this.#parts.records.close();
    this.#parts.trials.close();
  }

  /** Whether units are gone in time. Those that are not go later, or when the store is opened anew. */
  #inTime(taken: Promise<void>): Promise<boolean> {
    const late = Promise.withResolvers<boolean>();
    const timer = setTimeout(late.resolve, this.#parts.stopTimeoutMs, false);
    const isGone = taken.then(() => true);
    return Promise.race([isGone, late.promise]).finally(() => clearTimeout(timer));
  }

  /** A unit that an administrator has masked, or that an older systemd does not know, keeps no store from being opened. */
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
      // What another resource has rendered anew may have been replaced or removed meanwhile.
      if (this.#stored.get(referenceKey(ref)) !== revision) return undefined;
      const rendered = this.#parts.renderer.render(entry);
      if (rendered.waitsFor === undefined) this.#notRun.delete(name);
      else this.#notRun.set(name, `it waits for ${rendered.waitsFor}`);
      return rendered;
    });
  }

  #note(ref: ResourceRef, entry: StoredEntry | undefined): readonly StoredEntry[] {
    if (entry === undefined) this.#stored.delete(referenceKey(ref));
    else this.#stored.set(referenceKey(ref), entry.revision);
    return this.#parts.renderer.note?.(ref, entry) ?? [];
  }
}

/** The store has changed by then, and a caller that asks again finds it so. */
async function behindCommit(work: Promise<void>): Promise<void> {
  await work.catch((error: unknown) => {
    const { code, reason, field } = fileError(error, "have systemd run it");
    throw new BackendError(code, reason, { field, outcome: "unknown", cause: error });
  });
}

/** Some at a time: each is a few calls to systemd. */
async function inTurns<Item>(items: readonly Item[], act: (item: Item) => Promise<void>) {
  for (let at = 0; at < items.length; at += 32)
    await Promise.all(items.slice(at, at + 32).map(act));
}
