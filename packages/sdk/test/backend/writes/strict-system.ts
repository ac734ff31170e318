/**
 * A system that validates objects, deletes slowly and contains foreign objects, and a driver for
 * it.
 */

import {
  BackendError,
  decodeEnvelope,
  type Driver,
  ForeignObjectError,
  type LoadedEntry,
  type LoadedStore,
  referenceKey,
  type ResourceRef,
  type StoredEntry,
} from "@engenho/sdk";

/** An object as the system has it. */
interface SystemObject {
  readonly ref: ResourceRef;
  /** Undefined for a foreign object. */
  readonly entry: StoredEntry | undefined;
}

/**
 * Rejects payloads that start with "bad", and resources whose namespace is missing. The namespace
 * `default` always exists.
 */
export class StrictDriver implements Driver {
  readonly objects = new Map<string, SystemObject>();
  readonly log: string[] = [];
  /** The names of resources whose deletion blocks. */
  readonly held = new Set<string>();
  readonly #adopts: boolean;
  /** Runs ahead of every step, and may wait or throw. */
  before: (step: string) => Promise<void> | void = () => {};
  read?: (ref: ResourceRef) => Promise<LoadedEntry | undefined>;

  constructor({
    adopt = false,
    hasRead = true,
  }: { readonly adopt?: boolean; readonly hasRead?: boolean } = {}) {
    this.#adopts = adopt;
    if (hasRead) this.read = (ref) => this.#read(ref);
    this.addForeign({ kind: "Namespace", name: "default" });
  }

  addForeign(ref: ResourceRef): void {
    this.objects.set(referenceKey(ref), { ref, entry: undefined });
  }

  /** Returns the requests received since the last call. */
  steps(): string[] {
    return this.log.splice(0);
  }

  async load(): Promise<LoadedStore> {
    await this.#step("load");
    const entries = [...this.objects.values()].flatMap(({ entry }) => entry ?? []);
    return { entries };
  }

  async check({ ref, envelope }: StoredEntry): Promise<void> {
    await this.#step(`check ${ref.name}`);
    if (payloadOf(envelope).startsWith("bad"))
      throw new BackendError("invalid_manifest", "it is bad", { field: "spec" });
  }

  restoreOrder({ kind }: ResourceRef): number {
    return kind === "Namespace" ? 0 : 1;
  }

  async put(entry: StoredEntry): Promise<void> {
    const { ref } = entry;
    await this.#step(`put ${ref.name}`);
    const namespace = { kind: "Namespace", name: ref.namespace ?? "" };
    if (ref.namespace !== undefined && !this.objects.has(referenceKey(namespace)))
      throw new BackendError("invalid_reference", "there is no such namespace");
    this.#refuseForeign(ref);
    this.objects.set(referenceKey(ref), { ref, entry });
  }

  async remove(ref: ResourceRef): Promise<void> {
    await this.#step(`remove ${ref.name}`);
    this.#refuseForeign(ref);
    if (this.held.has(ref.name))
      throw new BackendError("timeout", "a finalizer holds it", { outcome: "pending" });
    this.objects.delete(referenceKey(ref));
  }

  async close(): Promise<void> {
    this.log.push("close");
  }

  /** Lets a pending delete finish. */
  release(ref: ResourceRef): void {
    this.held.delete(ref.name);
    this.objects.delete(referenceKey(ref));
  }

  async #read(ref: ResourceRef): Promise<LoadedEntry | undefined> {
    await this.#step(`read ${ref.name}`);
    return this.objects.get(referenceKey(ref))?.entry;
  }

  #refuseForeign(ref: ResourceRef): void {
    const present = this.objects.get(referenceKey(ref));
    if (present === undefined || present.entry !== undefined || this.#adopts) return;
    throw new ForeignObjectError(`${ref.name} is not this store's; adopt: true takes it over`);
  }

  async #step(step: string): Promise<void> {
    this.log.push(step);
    await this.before(step);
  }
}

function payloadOf(envelope: Uint8Array): string {
  return new TextDecoder().decode(decodeEnvelope(envelope).payload);
}
