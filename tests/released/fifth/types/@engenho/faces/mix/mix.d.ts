/** Combines several stores into one. */
import type { FormatAdapter, StoreBackend } from "@engenho/sdk";
import type { Route } from "./routing.ts";
/** The options of {@link mix}. */
export interface MixOptions {
    /** Starts every error message, before the name of the part. Default: `mix`. */
    readonly name?: string;
    /** Where each kind and namespace is stored. The first matching route wins. */
    readonly routes: readonly Route[];
    /** Stores everything that no route matches. */
    readonly otherwise: StoreBackend;
    /**
     * What to do with resources that are in the wrong part when the mix opens: fail, or move them.
     * Default: `refuse`.
     */
    readonly misplaced?: "refuse" | "move";
    /**
     * Former parts. The mix moves their resources to where the routes send them, whatever `misplaced`
     * says, and then closes them. Default: none.
     */
    readonly retired?: readonly StoreBackend[];
    /**
     * The namespace for namespaced Kubernetes kinds that name none. Use the same value as for the
     * parts. Default: none.
     */
    readonly defaultNamespace?: string;
    /** Formats in addition to yaml, json, hcl and native. Use the same adapters as for the parts. */
    readonly adapters?: readonly FormatAdapter[];
}
/**
 * Returns a store that routes each resource to a backend (a "part") by its kind and namespace. The
 * mix owns the parts: it closes them, even if it fails to open. Write to them only through the mix.
 *
 * @throws TypeError for an unreachable route, or parts whose capabilities contradict each other.
 * @throws BackendError `conflict` for a stored resource that is in the wrong part, or of a kind
 *   that the mix cannot hold.
 *
 * @example
 * const store = await mix({
 *   routes: [{ kinds: ["Event"], backend: await createInMemoryBackend() }],
 *   otherwise: await createFsBackend({ root: "./data" }),
 * });
 */
export declare function mix(options: MixOptions): Promise<StoreBackend>;
//# sourceMappingURL=mix.d.ts.map