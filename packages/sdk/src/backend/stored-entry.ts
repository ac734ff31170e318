/** The entries that a driver stores and loads. */

import type { ResourceRef, Revision } from "../contract/index.ts";

/** One resource, as the SDK passes it to a driver. */
export interface StoredEntry {
  /** The key. A driver stores one entry per reference. */
  readonly ref: ResourceRef;
  /**
   * The bytes to store: a CBOR envelope. They are never modified, so a driver may keep them without
   * copying. They may be a view of a larger buffer.
   */
  readonly envelope: Uint8Array;
  /** Store it with the envelope if you can. Otherwise the SDK creates a new one on each load. */
  readonly revision: Revision;
}

/**
 * One resource, as a driver returns it. The SDK keeps the bytes, so do not modify them afterwards.
 */
export interface LoadedEntry {
  /**
   * The key that it is stored under. Omit `namespace` for a cluster-scoped resource; null is an
   * error. The entry is corrupt if its envelope contains a different reference.
   */
  readonly ref: ResourceRef;
  /** The envelope, exactly as it was put. */
  readonly envelope: Uint8Array;
  /** The stored revision or the system's own. Required with `changes`. Default: a new one. */
  readonly revision?: Revision | undefined;
}

/**
 * A corrupt object: it exists but cannot be read as an entry. Every read that could include it
 * rejects with `corrupt`. Writing or deleting its resource repairs it.
 */
export interface DamagedEntry {
  /** The object's location, such as a path or a key. */
  readonly where: string;
  /** What is wrong with it, in one line. */
  readonly reason: string;
  /** True if access to it was denied. It may be intact, so no message advises deleting it. */
  readonly denied?: boolean | undefined;
  /** The known parts of its reference. An omitted field is unknown. */
  readonly known: {
    /** The kind, if the location reveals it. */
    readonly kind?: string | undefined;
    /** The namespace, if the location reveals it. Null means cluster-scoped. */
    readonly namespace?: string | null | undefined;
    /** The name, if the location reveals it. */
    readonly name?: string | undefined;
  };
  /** Narrows `known` further: whether this resource could be stored in the object. */
  readonly mayBe?: (ref: ResourceRef) => boolean;
  /**
   * Whether this resource is stored in the object and nowhere else, so that writing or deleting it
   * repairs the object. Default: true if all fields of `known` are set.
   */
  readonly isPlaceOf?: (ref: ResourceRef) => boolean;
}
