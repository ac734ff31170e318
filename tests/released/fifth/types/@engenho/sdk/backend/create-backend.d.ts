/** Turns a Driver into a StoreBackend. */
import { type Capabilities, type StoreBackend } from "../contract/index.ts";
import { type FormatAdapter } from "../adapters/index.ts";
import { type Clock } from "./async/clock.ts";
import type { Driver } from "./driver.ts";
import type { PositionSource } from "./positions.ts";
/** Options for {@link createBackend}. */
export interface BackendOptions {
    /** The backend's name. It appears in every error message. */
    readonly name: string;
    /**
     * The capabilities that differ from `defaultCapabilities`. Some defaults depend on the driver.
     * With `replaceAll`, restore is `atomic`. With `changes`, `externalWrites` is true, `sharing` is
     * `shared`, and reads are `read-your-writes` unless there is also `sync`. An invalid
     * value is a TypeError.
     */
    readonly capabilities?: Partial<Omit<Capabilities, "contract">>;
    /**
     * The namespace for manifests and references that have none, as in kubectl. It applies only to
     * the built-in namespaced kinds of Kubernetes. Entries in `capabilities.kinds` have their own
     * default. Default: none.
     */
    readonly defaultNamespace?: string | undefined;
    /**
     * Exposes the system's positions to readers and sets the `position` capability. Default: none.
     */
    readonly positions?: PositionSource | undefined;
    /**
     * Adapters for additional formats. One for yaml, json, hcl or native replaces the built-in
     * adapter.
     */
    readonly adapters?: readonly FormatAdapter[];
    /**
     * How long `close` waits for accepted writes, in milliseconds. Writes still in flight then fail
     * with outcome `unknown`. It waits as long again for `changes` to end. Infinity means no limit.
     * Default: 10,000.
     */
    readonly closeTimeoutMs?: number;
    /**
     * How long the change stream may be disconnected, or stalled while a caller waits for it, in
     * milliseconds. After that, watches fail and operations are `unavailable` until it recovers. A
     * non-retryable stream error has that effect at once. This is also the time limit for `sync`.
     * Infinity means no limit. Default: 10,000.
     */
    readonly feedTimeoutMs?: number;
    /**
     * How often to call `sync` while a watch is open, in milliseconds, to notice a change stream that
     * has died silently. Infinity means never. Default: `feedTimeoutMs`.
     */
    readonly idleSyncMs?: number;
    /** The clock for timeouts and pauses. Tests can replace it. Default: `systemClock`. */
    readonly clock?: Clock;
}
/**
 * Loads the driver's contents and opens a backend on it. If opening fails, the driver is closed.
 *
 * @throws BackendError with verb `open`: the driver's own error, or `internal`. TypeError for an
 *   invalid driver or invalid options.
 *
 * @example
 * const backend = await createBackend(myDriver, {
 *   name: "my-store",
 *   capabilities: { durability: "process" },
 * });
 */
export declare function createBackend(driver: Driver, options: BackendOptions): Promise<StoreBackend>;
//# sourceMappingURL=create-backend.d.ts.map