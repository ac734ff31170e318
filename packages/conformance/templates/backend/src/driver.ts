/** The driver reads and writes your system. `createBackend` does everything else. */

import { type Driver, type LoadedEntry, referenceKey } from "@engenho/sdk";

/** Replace this with your system's client, such as a connection or a directory. */
export type MyBackendSystem = Map<string, LoadedEntry>;

/**
 * Replace one method at a time, and run `npm run conformance` after each.
 *
 * `createBackend` validates references and bodies, compares revisions, emits watch events, and
 * never runs two writes of one reference at once. An entry is `{ ref, envelope, revision }`: a key,
 * some bytes and a short string. Store all three and return them unchanged.
 *
 * Throw a `BackendError` if you know the cause, with `outcome: "none"` if nothing changed. Throw a
 * `StoreFailedError` if acknowledged writes may have been lost. Any other error becomes `internal`
 * with an unknown outcome, and the resource is read again before its next write.
 *
 * The `Driver` type documents the other optional methods. If other processes write to the system,
 * add `changes` and `sync`, and optionally `syncResource`. If the system has its own revisions, add
 * `mintRevision`. If it validates objects or needs them in a certain order, add `check` and
 * `restoreOrder`. Add `confirm` to make loaded entries durable, and `live` and `logs` to report the
 * status and output of running objects. For a system that manages its objects, as Kubernetes does,
 * see `earlyRestoreOrder`, `isExpiring`, `hasDrifted`, `previewRemove`, `mustKeep`,
 * `checkReadable`, `snapshotFacts` and `apiResources`. Use `failureSignal` to report a failure
 * outside a write.
 */
export function createMyBackendDriver(system: MyBackendSystem): Driver {
  return {
    /**
     * Returns all entries in any order, as an iterable or an async iterable. Called when the
     * backend opens. List entries that cannot be read in `damaged`, and the rest of the store still
     * works. Take their `where` and `known` from the key, because the value may be a Secret. If the
     * key has a hash, omit any field that is cut. Then set `mayBe` and `isPlaceOf` to
     * `(ref) => keyOf(ref) === key`, and keep `replaceAll`, so that a write or a restore repairs
     * the entry.
     * Cast a stored revision with `as Revision`; an entry without one gets a new one.
     * On a server, set a timeout in your client. The SDK has none for this call.
     */
    load: async () => ({ entries: [...system.values()], damaged: [] }),

    /**
     * Creates or replaces one entry atomically, and resolves only when it is as durable as you
     * declare. `referenceKey(ref)` is unique per reference. If your system restricts keys (length,
     * case, slashes), encode it reversibly. If that is too long, keep its start and append its
     * hash. Store the reference next to the envelope. If other processes write too, enforce the
     * precondition in the second parameter.
     */
    put: async (entry) => {
      system.set(referenceKey(entry.ref), entry);
    },

    /** Removes one entry, with the same guarantees. A missing entry is not an error. */
    remove: async (ref) => {
      system.delete(referenceKey(ref));
    },

    /** Releases connections, files, timers and locks. Called once. */
    close: async () => {
      system.clear();
    },

    /**
     * Optional. Replaces all entries atomically, which makes restores `atomic`. Without it, a
     * restore writes entries one by one and is `resumable`.
     */
    replaceAll: async (entries) => {
      // This is atomic because it contains no await.
      system.clear();
      for (const entry of entries) system.set(referenceKey(entry.ref), entry);
    },

    /** Optional. Reads one entry, to learn the outcome of a failed write. Default: call `load`. */
    read: async (ref) => system.get(referenceKey(ref)),

    /** Optional: how many writes of different references may run at once. 64 is the default. */
    maxConcurrentWrites: 64,

    // If your system limits the size of a value, declare it as `maxEnvelopeBytes`. The SDK then
    // refuses larger manifests.

    /**
     * Optional: extra fields for `diagnostics()`. Return plain data without secrets, and do no I/O.
     */
    diagnostics: () => ({ system: "a Map" }),
  };
}
