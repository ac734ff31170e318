/** The small side of a backend: what a system must be able to do; `createBackend` does the rest. */
import { BackendError, type LiveState, type Outcome, type ResourceRef, type Revision } from "../contract/index.ts";
import type { FeedEvent, Position } from "./feed-event.ts";
/** One stored resource: what a driver keeps, and gives back exactly. */
export interface StoredEntry {
    /** The key: a driver keeps one entry for each. */
    readonly ref: ResourceRef;
    /**
     * The CBOR envelope. Never changed by anybody: a driver may keep it without copying. It may be a
     * view of a larger buffer.
     */
    readonly envelope: Uint8Array;
    /** Kept beside the envelope. A driver that cannot leaves it out of what it loads, and core mints a new one. */
    readonly revision: Revision;
}
/** One entry as found in the system. Core keeps the bytes: the driver may not change them afterwards. */
export interface LoadedEntry {
    /** The key that it lies under; an envelope with another reference inside is damage. */
    readonly ref: ResourceRef;
    /** The CBOR envelope, as it was put. */
    readonly envelope: Uint8Array;
    /** As it was put, or the system's own. Without it, core mints a new one; a driver with `changes` always has it. */
    readonly revision?: Revision | undefined;
}
/**
 * An object that is there and cannot be read as an entry. Every verb that would include it is
 * `corrupt`, naming `where`; a write or delete of a reference that it covers repairs it.
 */
export interface DamagedEntry {
    /** Where a person finds it: a path, a key. */
    readonly where: string;
    /** What is wrong with it, in one line. */
    readonly reason: string;
    /** What is known of its reference; a field left out is unknown, a null namespace is none. */
    readonly known: {
        /** The kind, if the place tells. */
        readonly kind?: string | undefined;
        /** The namespace, if the place tells. */
        readonly namespace?: string | null | undefined;
        /** The name, if the place tells. */
        readonly name?: string | undefined;
    };
    /** Narrows what is unknown: whether this reference may be stored in this object. */
    readonly mayBe?: (ref: ResourceRef) => boolean;
    /**
     * Whether a write or delete of this reference repairs the object, because it is stored here and
     * nowhere else. Default: that all of `known` is known.
     */
    readonly isPlaceOf?: (ref: ResourceRef) => boolean;
}
/** What `load` finds. */
export interface LoadedStore {
    /** Every entry that can be read, in any order, one for each reference. */
    readonly entries: Iterable<LoadedEntry> | AsyncIterable<LoadedEntry>;
    /** What is there and can't be read. Default: nothing. */
    readonly damaged?: readonly DamagedEntry[];
    /**
     * The point that these entries show, with everything acknowledged to anybody before the call. A driver with `changes`
     * always has it.
     */
    readonly position?: Position;
}
/**
 * What a write must find there: a revision, `"absent"`, or anything (undefined). Core has checked it
 * against its cache already; a driver checks it again only where others may write too.
 *
 * From a driver with `sync` core expects what its cache shows, also where the caller has no condition: what the write is
 * called (created, replaced) then holds in the system too. A driver that can check it in the same step as the write does,
 * and throws `conflict` with outcome `none`; core then catches up and judges the write anew.
 */
export type Expected = Revision | "absent" | undefined;
/** What a driver may say of a write that it has done. */
export interface Written {
    /** The position of the feed event that shows this write: core answers its caller then. A driver with `changes` always says it. */
    readonly position?: Position;
    /**
     * The position before it, where nothing but this write lies between the two: core then shows the write as soon as it shows
     * everything before it, and its caller need not wait until the feed tells of it. Default: that is not known.
     */
    readonly previous?: Position | undefined;
    /**
     * The system's own version of what was put. To be left out only where the feed tells the revision that core has given
     * to `put`: a caller is told this one, and reads must show the same.
     */
    readonly revision?: Revision;
    /**
     * Whether something was there that it has replaced or removed. To be said by a driver that was told to expect anything and
     * knows better than core, which saw an older state. Default: what core saw.
     */
    readonly replaced?: boolean;
}
/**
 * What a system must be able to do to be a backend. Core calls `put`, `remove`, `confirm` and `replaceAll`
 * never twice at once for one reference, and never `replaceAll` beside another write. `load`, `sync` and `changes` may
 * run beside writes and beside each other, but never twice at once, unless core has given one up and aborted its signal.
 *
 * Without `changes`, nobody else writes to the system, and what a write has done is there once it resolves. With it,
 * readers and watches see what the feed has told, in its order, and nothing else: no write can be overtaken by an older
 * change of somebody else.
 *
 * Errors: throw a `BackendError` where the cause is known (its `outcome` says whether the write may have happened), a
 * {@link ForeignObjectError} rather than write over an object that is not the store's, and a {@link StoreFailedError} when
 * the store can no longer vouch for what it acknowledged. Anything else becomes `internal` with outcome `unknown`, and core
 * reads the resource again before it writes it. A write of unknown outcome that lands later must still find what it
 * `expected`, or it could undo what was acknowledged since.
 */
export interface Driver {
    /**
     * Everything that is stored. Called when the backend opens, and instead of a missing `read`; with `changes`, after a
     * gap, and where there is no `sync`, to find out about an unknown outcome. The signal comes with the last two: it is
     * aborted when nobody waits any more.
     *
     * With `changes`, take the position before the entries are read: what changes meanwhile is told again, and does no harm.
     */
    load(signal?: AbortSignal): Promise<LoadedStore>;
    /** Creates or replaces one entry; resolves when it is as durable as the backend claims. */
    put(entry: StoredEntry, expected: Expected, signal: AbortSignal | undefined): Promise<Written | void>;
    /**
     * Removes one entry, likewise. What is not there: no error if anything is expected; with a revision, `conflict` with
     * outcome `none`, where others may have removed it.
     *
     * A delete may take its time: once the system has begun it and will end it by itself, throw a `timeout` with outcome
     * `pending`, which the caller gets. Until it has ended, readers see the resource, and core refuses to write it. `changes`
     * tells of the end. Without it, core asks by `read` (or `load`) after ever longer pauses; and when the store is opened anew,
     * the first `load` leaves out what is still being deleted, since core would not know of its end.
     *
     * @example
     * async remove(ref) {
     *   await system.beginDelete(ref);
     *   if (!(await system.isGone(ref, { withinMs: 5_000 })))
     *     throw new BackendError("timeout", "finalizers hold it", { outcome: "pending" });
     * }
     */
    remove(ref: ResourceRef, expected: Expected, signal: AbortSignal | undefined): Promise<Written | void>;
    /**
     * Frees everything the driver holds. Called once, when every write has ended or `closeTimeoutMs` has passed:
     * a write may then still be under way, and none begins any more.
     */
    close(): Promise<void>;
    /**
     * Refuses an entry that the system would not take: throw a `BackendError`, as a rule `invalid_manifest` with its `field`.
     * Nothing is written then. Called before `put`; in a restore, for all that is to be written before any of it is. What an
     * entry needs of the others is not there yet: `restored` has all entries of the snapshot, and is undefined for an apply.
     *
     * @example
     * async check({ envelope }) {
     *   const problem = await system.validate(decodeEnvelope(envelope).payload);
     *   if (problem !== undefined)
     *     throw new BackendError("invalid_manifest", problem.text, { field: problem.field });
     * }
     */
    check?(entry: StoredEntry, restored?: readonly StoredEntry[]): Promise<void> | void;
    /**
     * Makes these entries (in snapshot order) all that is stored, old-or-new at every instant. Without
     * it, core restores entry by entry, which a failure leaves half done and a second restore repairs. A feed tells of it by
     * one event, or as a gap.
     */
    replaceAll?(entries: readonly StoredEntry[]): Promise<Written | void>;
    /**
     * When a restore entry by entry writes this resource: what has a lower number is written before it and removed after it.
     * Default: in any order. An entry that fails holds up no other one, unless its error is `unavailable`.
     *
     * @example
     * restoreOrder: ({ kind }) => ["Namespace", "CustomResourceDefinition"].includes(kind) ? 0 : 1
     */
    restoreOrder?(ref: ResourceRef): number;
    /**
     * Makes an entry that is stored already as durable as the backend claims. Called before core answers that an apply is
     * unchanged; what it throws is that apply's error, with outcome `none` if it says nothing else. Without it, whatever is
     * stored is durable.
     */
    confirm?(entry: StoredEntry): Promise<void>;
    /** One entry as it is now. Without it, core calls `load` when it must know. Not called with `changes`. */
    read?(ref: ResourceRef): Promise<LoadedEntry | undefined>;
    /**
     * Follows the system: resolves once nothing after `from` can be missed, and yields everything after it, what this
     * handle writes included. Where the system only tells what happens from now on, begin to listen before you look for
     * what was before.
     *
     * It must come to every position that `load`, `put`, `remove`, `replaceAll` and `sync` have given: where nothing of
     * this store has changed up to there, by an event without changes. If the system's count is below `from`, it was
     * restored to an older state: that is a gap.
     *
     * When the signal is aborted, the iteration ends and frees what it holds: at close, which waits for it, and when core
     * has had enough of a connection that tells nothing.
     *
     * An end is no trouble: core calls it again. What it throws is: core calls it again after ever longer pauses. See
     * `feedTimeoutMs` for trouble that stays.
     *
     * @example
     * const log: StoreChange[] = []; // the system: its nth change has position n
     * const readers = new EventTarget();
     * const append = (change: StoreChange) => {
     *   log.push(change);
     *   readers.dispatchEvent(new Event("wake"));
     *   return { position: BigInt(log.length) };
     * };
     *
     * const driver: Driver = {
     *   async load() {
     *     const entries = new Map<string, StoredEntry>();
     *     for (const change of log) {
     *       if (change.type === "put") entries.set(referenceKey(change.entry.ref), change.entry);
     *       else if (change.type === "remove") entries.delete(referenceKey(change.ref));
     *     }
     *     return { position: BigInt(log.length), entries: entries.values() };
     *   },
     *   put: async (entry) => append({ type: "put", entry }),
     *   remove: async (ref) => append({ type: "remove", ref }),
     *   sync: async () => BigInt(log.length),
     *   changes: async (from, signal) =>
     *     (async function* () {
     *       signal.addEventListener("abort", () => readers.dispatchEvent(new Event("wake")));
     *       for (let position = from; !signal.aborted;) {
     *         const change = log[Number(position)];
     *         if (change !== undefined)
     *           yield { type: "changes", position: ++position, changes: [change] };
     *         else await new Promise((wake) => readers.addEventListener("wake", wake, { once: true }));
     *       }
     *     })(),
     *   close: async () => {},
     * };
     */
    changes?(from: Position, signal: AbortSignal): Promise<AsyncIterable<FeedEvent>>;
    /**
     * A position that includes everything acknowledged to anybody before the call, and that the feed will come to. Core
     * waits for it before a read where `reads` is `linearizable`, before it refuses a write or calls it unchanged, and to
     * find out about an unknown outcome. Callers at the same time share one. It has `feedTimeoutMs` to answer; then, and at
     * close, its signal is aborted.
     */
    sync?(signal: AbortSignal): Promise<Position>;
    /**
     * For a system that can say sooner what one resource is than how far it is itself: a position that includes what this
     * resource was at some moment of the call, or undefined if there was none. With it, core asks `sync` only where a verb is
     * about many resources, and this before `get`, before it refuses a write of one resource or calls it unchanged, and to find
     * out about an unknown outcome. Callers at the same time who ask about the same resource share one call; beyond
     * `maxConcurrentWrites` at once, others share a `sync`. It has as long to answer, and its signal is aborted likewise.
     */
    syncResource?(ref: ResourceRef, signal: AbortSignal): Promise<Position | undefined>;
    /**
     * A revision for what is put next, where the driver keeps revisions in a form of its own: never one that it has
     * given before, in this opening of the store or another. Default: core mints them.
     *
     * @param envelope What will be put with it.
     */
    mintRevision?(envelope: Uint8Array): Revision;
    /**
     * What the system itself shows of a resource that is stored: `object` as the system has it, for `ready` and `reason` see
     * {@link LiveState}. What should be there and is not is no error, but a state: `ready: false`, with the reason. Undefined: it was
     * removed meanwhile. Called beside anything else, and any number of times at once. The signal is aborted when nobody waits
     * any more. Without it, the backend has no `live`.
     *
     * @example
     * async live({ name }, signal) {
     *   const unit = await showUnit(name, signal);
     *   const ready = unit.ActiveState === "active";
     *   return { ready, reason: ready ? null : `${unit.ActiveState} (${unit.Result})`, object: unit };
     * }
     */
    live?(ref: ResourceRef, signal: AbortSignal): Promise<Omit<LiveState, "ref"> | undefined>;
    /** How many writes of different references may run at once. Default 64. */
    readonly maxConcurrentWrites?: number;
    /** Fields for `diagnostics()`: data only, no I/O. */
    diagnostics?(): Readonly<Record<string, unknown>>;
}
/**
 * Thrown by `put` and `remove` where the system has an object of this name that is not the store's. The caller gets it at
 * once: `conflict`, outcome `none`, not retryable. An ordinary `conflict` means a lost race for the store's own object: core
 * looks again, and then tries again.
 *
 * By convention a backend's factory takes `adopt: true`: then its driver writes over such objects, which are the store's
 * from then on. The message should say so.
 *
 * @example
 * if (found !== undefined && !isOurs(found) && !adopt)
 *   throw new ForeignObjectError(`the unit ${name} is not this store's; adopt: true takes it over`);
 */
export declare class ForeignObjectError extends BackendError {
    /**
     * The error of one write.
     *
     * @param reason One line: which object, and what a person can do.
     */
    constructor(reason: string, options?: ErrorOptions);
}
/**
 * Thrown by a driver that can no longer vouch for its store, such as after a failed fsync: from then on
 * every verb is `unavailable`, with the first of these as its cause, until the store is opened anew.
 *
 * @example
 * if (this.#failure !== undefined) throw new StoreFailedError(this.#failure.message, { outcome: "none" });
 */
export declare class StoreFailedError extends Error {
    /** For people; core knows it by its class. */
    readonly name = "StoreFailedError";
    /** What the write that met it has left behind, and is told: `none` for one that was not begun. */
    readonly outcome: Exclude<Outcome, "pending">;
    /**
     * The failure as one write has met it.
     *
     * @param options `outcome`: default `unknown`.
     */
    constructor(message: string, options?: ErrorOptions & {
        readonly outcome?: Exclude<Outcome, "pending">;
    });
}
//# sourceMappingURL=driver.d.ts.map