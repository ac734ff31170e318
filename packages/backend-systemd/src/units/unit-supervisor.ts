/** Runs resources as the units that a renderer makes of them. */

import {
  BackendError,
  type LiveState,
  referenceKey,
  type ResourceRef,
  type StoredEntry,
} from "@engenho/sdk";
import { endsWithin, inBatches } from "../operations.ts";
import type { Supervisor, SupervisorParts } from "../supervisor.ts";
import type { Renderer } from "../unit.ts";
import { UnitRunner } from "./unit-runner.ts";

export class UnitSupervisor implements Supervisor {
  readonly #parts: SupervisorParts;
  readonly #renderer: Renderer;
  readonly #runner: UnitRunner;
  /** The revision of each stored resource, by reference key. */
  readonly #revisions = new Map<string, string>();
  /** Why a stored resource is not running, by main unit name. */
  readonly #notRun = new Map<string, string>();

  /** @param data The directory for the files that programs read. */
  constructor(parts: SupervisorParts, renderer: Renderer, data?: string) {
    this.#parts = parts;
    this.#renderer = renderer;
    this.#runner = new UnitRunner({ ...parts, renderer, data });
  }

  async open(entries: readonly StoredEntry[], damaged: readonly ResourceRef[]): Promise<void> {
    for (const entry of entries) this.#track(entry.ref, entry);
    if (this.#parts.readOnly) return;
    const refs = [...entries.map(({ ref }) => ref), ...damaged];
    const wanted = new Set(refs.map((ref) => this.#renderer.nameOf(ref)));
    const orphans = this.#runner.list().filter((name) => !wanted.has(name));
    const removal = inBatches(orphans, (name) => this.#runner.remove(name));
    await endsWithin(removal, this.#parts.stopTimeoutMs);
    for (const order of [0, 1]) {
      const stage = entries.filter(({ ref }) => this.orderOf(ref) === order);
      await inBatches(stage, (entry) => this.#resume(entry));
    }
  }

  orderOf(ref: ResourceRef): number {
    return this.#renderer.orderOf(ref);
  }

  diagnostics(): Readonly<Record<string, unknown>> {
    return { notRun: Object.fromEntries([...this.#runner.refused, ...this.#notRun]) };
  }

  async check(entry: StoredEntry): Promise<readonly string[]> {
    const { units } = this.#renderer.render(entry);
    this.#runner.checkOwnership(units);
    await Promise.all(units.map((unit) => this.#parts.validator.validate(unit)));
    return [];
  }

  async run(entry: StoredEntry): Promise<readonly string[]> {
    const dependents = this.#track(entry.ref, entry);
    await this.#run(entry);
    for (const dependent of dependents) await this.#resume(dependent);
    return [];
  }

  async confirm(entry: StoredEntry): Promise<readonly string[]> {
    this.#runner.checkOwnership(this.#renderer.render(entry).units);
    await this.#run(entry);
    return [];
  }

  remove(ref: ResourceRef): Promise<void> {
    const name = this.#renderer.nameOf(ref);
    this.#track(ref, undefined);
    this.#notRun.delete(name);
    return this.#runner.remove(name);
  }

  live(ref: ResourceRef): Promise<Omit<LiveState, "ref">> {
    return this.#renderer.inspect(ref);
  }

  close(): void {
    this.#runner.close();
  }

  /** Runs a stored resource. If its unit is masked or cannot be rendered, records the reason instead of failing the store. */
  async #resume(entry: StoredEntry): Promise<void> {
    try {
      await this.confirm(entry);
    } catch (error) {
      if (!BackendError.is(error) || error.outcome !== "none") throw error;
      this.#notRun.set(this.#renderer.nameOf(entry.ref), error.reason);
    }
  }

  async #run(entry: StoredEntry): Promise<void> {
    const { ref, revision } = entry;
    const name = this.#renderer.nameOf(ref);
    await this.#runner.run(name, revision, () => {
      // A Pod that is rendered again because its ConfigMap changed may have been replaced or deleted in the meantime.
      if (this.#revisions.get(referenceKey(ref)) !== revision) return undefined;
      const rendered = this.#renderer.render(entry);
      if (rendered.waitsFor === undefined) this.#notRun.delete(name);
      else this.#notRun.set(name, `it waits for ${rendered.waitsFor}`);
      return rendered;
    });
  }

  /** Records that a resource was stored or removed, and returns the resources that depend on it. */
  #track(ref: ResourceRef, entry: StoredEntry | undefined): readonly StoredEntry[] {
    if (entry === undefined) this.#revisions.delete(referenceKey(ref));
    else this.#revisions.set(referenceKey(ref), entry.revision);
    return this.#renderer.onChange?.(ref, entry) ?? [];
  }
}
