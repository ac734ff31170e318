/** What a system itself shows of a resource. */
import type { ResourceRef } from "./resource.ts";
/** One resource as its system shows it now: whether it runs, and why not. */
export interface LiveState {
    /** Its full address. */
    readonly ref: ResourceRef;
    /** Whether the system does what the manifest asks for; null where it has no notion of that, as for a ConfigMap. */
    readonly ready: boolean | null;
    /** Why, in one line for people: `1 of 3 replicas is available`. Null where there is nothing to say. */
    readonly reason: string | null;
    /** What the system shows, as plain JSON data in the system's own shape. It belongs to the reader. */
    readonly object: Readonly<Record<string, unknown>>;
}
//# sourceMappingURL=live-state.d.ts.map