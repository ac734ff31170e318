/** The resource in which the command records a part's mix, and a view of the part without it. */

import {
  BackendError,
  decodeSnapshot,
  encodeEnvelope,
  encodeSnapshot,
  type Resource,
  type Revision,
  type SnapshotEntry,
  type StoreBackend,
  wrapBackend,
  type WriteOptions,
} from "@engenho/sdk";
import { cachedRevision, mixRecordKind, readableFields } from "@engenho/sdk/internal";

const ref = { kind: mixRecordKind, name: "mix" };
const neededVerbs = ["apply", "list", "delete"] as const;

/** A part's own snapshot has its record, so that a copy of the part can take its place. */
export function withoutRecord(entries: readonly SnapshotEntry[]): readonly SnapshotEntry[] {
  return entries.filter((entry) => entry.ref.kind !== mixRecordKind);
}

/** Stores the record's bytes. Only the command knows what they mean. */
export class RecordSlot {
  readonly part: StoreBackend;
  #stored: Pick<Resource, "body" | "revision"> | undefined;
  #isDamaged = false;

  constructor(part: StoreBackend) {
    this.part = part;
  }

  /** False for a store that is not durable, and for a system with a fixed list of kinds. */
  get isUsable(): boolean {
    const { kinds, durability, formats, verbs } = this.part.capabilities;
    return (
      kinds === "any" &&
      durability !== "none" &&
      formats.includes("json") &&
      neededVerbs.every((verb) => verbs.includes(verb))
    );
  }

  /** The record as it was last read or written. */
  get body(): Uint8Array | undefined {
    return this.#stored?.body;
  }

  /** Whether a damaged entry may be the record. */
  get isDamaged(): boolean {
    return this.#isDamaged;
  }

  get revision(): Revision | undefined {
    return this.#stored?.revision;
  }

  /**
   * Whether the record was still as last read or written when the part gave its last answer.
   * Undefined if only a read can show that.
   */
  get matchesCache(): boolean | undefined {
    const cached = cachedRevision(this.part, ref);
    return cached === undefined ? undefined : cached === (this.#stored?.revision ?? "absent");
  }

  async read(): Promise<void> {
    if (!this.isUsable) return;
    try {
      // A get would leave `not_found` in the part's diagnostics.
      const { items } = await this.part.list(ref.kind, undefined, "json");
      this.#stored = items.find((item) => item.ref.name === ref.name);
      this.#isDamaged = false;
    } catch (error) {
      if (!BackendError.is(error, "corrupt")) throw error;
      this.#stored = undefined;
      this.#isDamaged = true;
    }
  }

  /** @throws BackendError `conflict` if another process has changed the record since `read`. */
  async write(body: Uint8Array): Promise<void> {
    const condition = this.#condition(this.#stored === undefined ? "create" : "replace");
    const { revision } = await this.part.apply("json", body, condition);
    this.#stored = { body, revision };
    this.#isDamaged = false;
  }

  async remove(): Promise<void> {
    if (this.#stored !== undefined) await this.part.delete(ref, this.#condition("delete"));
    this.#stored = undefined;
  }

  /** Returns the part without the record in its counts and kinds. A restore keeps the record. */
  view(name: string = this.part.name): StoreBackend {
    const { part } = this;
    const kinds = part.kinds?.bind(part);
    const resourceCount = (): number =>
      Math.max(0, part.resourceCount() - (this.#stored === undefined ? 0 : 1));
    return wrapBackend(part, {
      name,
      resourceCount,
      diagnostics: () => {
        const diagnostics = readableFields(part.diagnostics());
        return { ...diagnostics, counts: { ...diagnostics.counts, resources: resourceCount() } };
      },
      kinds:
        kinds && (async (options) => (await kinds(options)).filter((kind) => kind !== ref.kind)),
      restore: async (snapshot, options) => part.restore(this.#addedTo(snapshot), options),
    });
  }

  #addedTo(snapshot: Uint8Array): Uint8Array {
    if (this.#stored === undefined) return snapshot;
    const envelope = encodeEnvelope({ ref, format: "json", payload: this.#stored.body });
    return encodeSnapshot([...withoutRecord(decodeSnapshot(snapshot)), { ref, envelope }]);
  }

  #condition(write: "create" | "replace" | "delete"): WriteOptions {
    if (this.#isDamaged || !this.part.capabilities.preconditions.includes(write)) return {};
    return { ifRevision: this.#stored?.revision ?? "absent" };
  }
}
