/** The runtime state of a resource. */
import type { ResourceRef } from "./resource.ts";
/** A resource's current state as its system reports it. */
export interface LiveState {
    /** The resource's full reference. */
    readonly ref: ResourceRef;
    /**
     * Whether the system is doing what the manifest specifies. Null if readiness does not apply, as
     * for a ConfigMap.
     */
    readonly ready: boolean | null;
    /** A one-line explanation, such as `1 of 3 replicas is available`, or null. */
    readonly reason: string | null;
    /** The system's own representation, as plain JSON data. The caller may keep or modify it. */
    readonly object: Readonly<Record<string, unknown>>;
}
//# sourceMappingURL=live-state.d.ts.map