/** A subject tells the suite how to open a backend, and supplies optional test hooks. */

import type { ResourceFormat, ResourceRef, StoreBackend, TcpEndpoint } from "@engenho/sdk";

/** Identifies one test store. The suite creates its directory and removes it afterwards. */
export interface StoreContext {
  /** An empty directory for backends that need one. The same path always means the same store. */
  readonly directory: string;
  /** The requirement's random seed, for subjects that make random choices. */
  readonly seed: number;
  /**
   * Marks a crash point, for subjects that set `steps`. Call it before each change to stored data
   * (creating, writing, renaming or removing a file), and with `"sync"` before an operation that
   * only matters for power loss, such as fsync. The suite may simulate a crash during the call.
   */
  readonly step: (kind?: "change" | "sync") => void;
  /**
   * For subjects that set `endpoint`: a relay that this handle must connect to instead. It is only
   * set in `open` and `reopen`, by requirements that break connections.
   */
  readonly endpoint?: TcpEndpoint | undefined;
}

/** A manifest to test with, in addition to those that the suite generates. */
export interface Sample {
  /** The name shown in failure messages, usually a file name. */
  readonly name: string;
  /** The format of the body. The backend must declare it. */
  readonly format: ResourceFormat;
  /** One manifest. */
  readonly body: Uint8Array;
}

/** Describes a manifest that the suite needs: its reference and its content. */
export interface ManifestRequest extends ResourceRef {
  /** A format that the backend declares for the kind. The suite builds `native` bodies itself. */
  readonly format: ResourceFormat;
  /**
   * Letters, digits and `_`, from one to as many as `maxBodyBytes` has room for. It may look like a
   * number: `007`.
   */
  readonly value: string;
  /** A second field like `value`, or undefined for none. Only `interop` tries non-ASCII text. */
  readonly extra?: string;
}

/**
 * Writes and reads manifests for a system that validates objects and would refuse the suite's own.
 */
export interface SubjectManifest {
  /**
   * Returns the body of one manifest. The same request must give the same body. Copy the reference
   * unchanged even if it is invalid (a name with spaces, a namespace on a cluster-scoped kind): the
   * suite checks that the backend refuses it.
   */
  write(request: ManifestRequest): string | Uint8Array;
  /**
   * Extracts `value` from a body that the backend returned. Return undefined or throw if it has
   * none.
   */
  read(format: ResourceFormat, body: Uint8Array): string | undefined;
}

/**
 * Writes directly to the underlying system, bypassing the backend. If the backend recognizes its
 * resources by a label or an owner, the writer must set it.
 */
export interface OutsideWriter {
  /** Creates or replaces the resource in this envelope. Resolves once the system has stored it. */
  put(envelope: Uint8Array): Promise<void>;
  /** Removes an existing resource. Resolves once it is gone from the system. */
  remove(ref: ResourceRef): Promise<void>;
}

/**
 * Hooks that corrupt a closed store by changing its files, rows or objects directly. Requirements
 * that need an omitted optional hook do not apply.
 */
export interface Damage {
  /** Truncates the stored data of one resource so that it cannot be decoded. */
  truncate(context: StoreContext, ref: ResourceRef): Promise<void>;
  /** Makes reading one resource fail, for example with a permission or I/O error. */
  block?(context: StoreContext, ref: ResourceRef): Promise<void>;
  /** Changes the stored data of one resource so that only a checksum can detect it. */
  alter?(context: StoreContext, ref: ResourceRef): Promise<void>;
  /** Marks the store with a layout version that the backend does not know. */
  outdate?(context: StoreContext): Promise<void>;
}

/** A backend to test. Only `name` and `open` are required; each hook enables more requirements. */
export interface Subject {
  /** The name shown in output and reports, such as `filesystem`. */
  readonly name: string;
  /** Opens a new, empty store. Different contexts must never share a store. */
  open(context: StoreContext): Promise<StoreBackend>;
  /**
   * Opens an existing store again, possibly while it is still open. Needed if the backend declares
   * durability or sharing.
   */
  reopen?(context: StoreContext): Promise<StoreBackend>;
  /**
   * Opens a store only if it exists, as commands that read do. The suite calls it for a store that
   * does not exist, and expects `not_found`.
   */
  openExisting?(context: StoreContext): Promise<StoreBackend>;
  /**
   * Opens the store with the backend's last release, and creates it if it is missing. The suite
   * then tests the upgrade from that release. `--previous` supplies it for a plugin or a program.
   */
  openPrevious?(context: StoreContext): Promise<StoreBackend>;
  /**
   * Simulates a process crash: copies the store to `survivor`, which is empty, and opens the copy.
   * Finish the copy before the first `await`, as `copyDirectory` from `@engenho/sdk/files` does.
   * For a server, copy the data in one transaction instead, and do not set `steps`. To roll a
   * shared store back, the suite also passes that store as `survivor`, before and after its
   * `cleanup`. The hook may reject then.
   */
  crash?(context: StoreContext, survivor: StoreContext): Promise<StoreBackend>;
  /**
   * Kills helper processes of the store with SIGKILL, synchronously. The suite calls it in a child
   * process just before it kills that process, so that a helper cannot shut down cleanly.
   */
  kill?(context: StoreContext): void;
  /**
   * Makes the system under an open store fail permanently, like a disk whose fsync fails: the
   * outcome of the next write is unknown. Acknowledged writes must remain, and `reopen` must find a
   * working system. Without this hook, requirements about failed stores do not apply.
   */
  fail?(context: StoreContext): Promise<void>;
  /**
   * Like `crash`, but simulates power loss: data that was not synced may be lost, torn or intact.
   * It is called repeatedly, so vary the result. Needed if the backend declares `power-loss`.
   * Passing the same function as `crash` counts as having no hook.
   */
  cutPower?(context: StoreContext, survivor: StoreContext): Promise<StoreBackend>;
  /**
   * Set this if every store that the subject opens calls `context.step`. The suite then simulates a
   * crash at each step. Otherwise it does so between event loop turns, and never during opening.
   */
  readonly steps?: true;
  /** Corrupts stored data. Needed if the backend declares durability. */
  readonly damage?: Damage;
  /**
   * The URL of the module whose default export is this subject: `import.meta.url`. The suite
   * imports it in child processes, opens stores with `reopen`, and kills the processes while they
   * write. They run without vitest, and each import must lead to the same stores. The command
   * fills this in. Without it, `crash` stands in for a kill, which vitest's `strict` refuses.
   */
  readonly module?: string;
  /**
   * Returns a writer that bypasses the backend. Needed if the backend declares `externalWrites`,
   * unless the store is `shared`, where the suite uses a second handle.
   */
  outside?(context: StoreContext): Promise<OutsideWriter>;
  /**
   * The server that the backend connects to. The suite then tests broken connections through a
   * relay, so `open` and `reopen` must connect to `context.endpoint` whenever that is set.
   *
   * @example
   * endpoint: server,
   * open: ({ directory, endpoint = server }) => openMyBackend(endpoint, prefixOf(directory)),
   */
  readonly endpoint?: TcpEndpoint | undefined;
  /**
   * Breaks the connections of the store's open handles. `outside` and handles opened later must
   * still work. If the hook also blocks reconnecting, it returns a function that unblocks it. It
   * is also called for exclusive stores, and while a handle is still opening.
   */
  disconnect?(context: StoreContext): Promise<(() => Promise<void>) | void>;
  /**
   * Stops the server and starts it again, at the same address and with its data. Resolves once it
   * accepts requests. No other check runs meanwhile.
   */
  restart?(context: StoreContext): Promise<void>;
  /**
   * Discards the system's change history for this store, like etcd's `compact` or Redis's `XTRIM`.
   * The resources stay. The suite then checks that a handle which missed changes notices the gap.
   */
  compact?(context: StoreContext): Promise<void>;
  /**
   * Removes data kept outside the directory, such as a schema or keys. Called for each store after
   * its handles are closed, and with a disconnected handle to roll a shared store back.
   */
  cleanup?(context: StoreContext): Promise<void>;
  /**
   * Writes and reads manifests that the system accepts. By default the suite generates its own.
   *
   * @example
   * manifest: {
   *   write: ({ kind, name, namespace, value, extra }) => {
   *     const metadata = { name, namespace };
   *     return JSON.stringify({ apiVersion: "v1", kind, metadata, data: { value, extra } });
   *   },
   *   read: (_, body) => /"?value"?: *"?(\w+)/.exec(new TextDecoder().decode(body))?.[1],
   * }
   */
  readonly manifest?: SubjectManifest;
  /**
   * Sample manifests that the backend must accept. Default: generated by the suite or by
   * `manifest`.
   */
  readonly samples?: readonly Sample[];
  /**
   * How many open handles and running hooks the system can take at once, at least 6. More of them
   * shorten a run on a distant server. `--max-handles` overrides it. Default: 16.
   */
  readonly maxHandles?: number;
  /**
   * Maps the ids of requirements that are known to fail to the reason. A known failure makes its
   * profile `partial`. A listed requirement that passes is reported as a failure.
   */
  readonly knownFailures?: Readonly<Record<string, string>>;
}

/**
 * Type-checks a subject. Use the result as the default export of a subject module.
 *
 * @example
 * export default defineSubject({
 *   name: "my-backend",
 *   open: ({ directory }) => openMyBackend(directory),
 *   reopen: ({ directory }) => openMyBackend(directory),
 * });
 */
export function defineSubject(subject: Subject): Subject {
  return subject;
}
