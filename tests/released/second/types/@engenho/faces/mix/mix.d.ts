/** Makes one store of several. */
import { type FormatAdapter, type StoreBackend } from "@engenho/sdk";
import { type Route } from "./routing.ts";
/** What `mix` makes a store of. */
export interface MixOptions {
    /** Stands first in every error, before the part's. Default: `mix`. */
    readonly name?: string;
    /** Which kinds and namespaces go where; the first one that matches decides. */
    readonly routes: readonly Route[];
    /** Where everything else goes. */
    readonly otherwise: StoreBackend;
    /** What lies in another part than the routes say is refused, or moved. Default: `refuse`. */
    readonly misplaced?: "refuse" | "move";
    /** As the parts have it: the namespace of what names none, for Kubernetes' namespaced kinds. Default: none. */
    readonly defaultNamespace?: string;
    /** As the parts have them: formats beside yaml, json, hcl and native. */
    readonly adapters?: readonly FormatAdapter[];
}
/**
 * One store in which each resource lies in the part that its kind and namespace lead to. The parts are the mix's from then on: it
 * closes them, also if it rejects, and the program writes to them through it only.
 *
 * @throws TypeError for routes that lead nowhere and parts that nothing true can be claimed of together; BackendError `conflict`
 * for what lies in another part than the routes say, or is of a kind that the mix does not hold.
 *
 * @example
 * const store = await mix({
 *   routes: [{ kinds: ["Event"], backend: await createInMemoryBackend() }],
 *   otherwise: await createFsBackend({ root: "./data" }),
 * });
 */
export declare function mix(options: MixOptions): Promise<StoreBackend>;
//# sourceMappingURL=mix.d.ts.map