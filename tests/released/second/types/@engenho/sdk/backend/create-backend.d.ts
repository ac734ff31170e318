/** Makes a StoreBackend of a Driver. */
import { type Capabilities, type StoreBackend } from "../contract/index.ts";
import { type FormatAdapter } from "../adapters/index.ts";
import { type Clock } from "./async/clock.ts";
import { type Driver } from "./driver.ts";
import type { PositionSource } from "./positions.ts";
/** What `createBackend` needs beside the driver. */
export interface BackendOptions {
    /** Which backend this is, for people: it stands in every error. */
    readonly name: string;
    /**
     * The claims that differ from `defaultCapabilities`. With `replaceAll`, restore is `atomic`; with `changes`,
     * `externalWrites` is true, `sharing` is `shared`, and reads are `read-your-writes` if there is no `sync`.
     */
    readonly capabilities?: Partial<Omit<Capabilities, "contract">>;
    /**
     * The namespace of what names none, as kubectl has one: in every verb, for the namespaced kinds that Kubernetes itself has.
     * Other kinds stay without. Where `capabilities.kinds` lists the kinds, each has its own. Default: none.
     */
    readonly defaultNamespace?: string | undefined;
    /** Shows the system's positions to readers, which is the claim `position`. Default: none. */
    readonly positions?: PositionSource | undefined;
    /** Formats beside yaml, json, hcl and native, or in place of one of them. */
    readonly adapters?: readonly FormatAdapter[];
    /**
     * How long close waits for accepted writes, in milliseconds; then they are reported `unknown`. As long again for the
     * driver's `changes` to end. Positive; Infinity is without limit. Default 10,000.
     */
    readonly closeTimeoutMs?: number;
    /**
     * How long the driver's `changes` may be lost, in milliseconds, or tell nothing while somebody waits for them. Then
     * watches reject and every verb is `unavailable`, until they are there again. `sync` has as long to answer. Positive;
     * Infinity is without limit. Default 10,000; trouble that is not `retryable` is not waited for.
     */
    readonly feedTimeoutMs?: number;
    /** For tests: what these times, and pauses, are measured by. Default: the real time. */
    readonly clock?: Clock;
}
/**
 * Loads what the driver has stored and opens it as a backend. A load that fails closes the driver.
 *
 * @throws BackendError with verb `open`: the driver's own, or `internal`. TypeError for options or a
 * driver that can't be.
 *
 * @example
 * const backend = await createBackend(myDriver, { name: "my-store", capabilities: { durability: "process" } });
 */
export declare function createBackend(driver: Driver, options: BackendOptions): Promise<StoreBackend>;
//# sourceMappingURL=create-backend.d.ts.map