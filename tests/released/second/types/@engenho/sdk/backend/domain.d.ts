/** What a backend takes, read from its capabilities: kinds, names, formats, sizes, preconditions. */
import { type Capabilities, type ResourceFormat, type ResourceRef } from "../contract/index.ts";
/** Applies a backend's claims to what callers ask of it. Every refusal is a BackendError. */
export declare class Domain {
    #private;
    /**
     * @param defaultNamespace Where any kind is taken: that of Kubernetes' namespaced kinds.
     * @throws TypeError for a kind's `names` that are no regular expression.
     */
    constructor(capabilities: Capabilities, defaultNamespace?: string);
    /** The largest payload of any kind. */
    get maxBodyBytes(): number;
    /** Whether what is stored may lack its default namespace: it may be older than that. */
    get mayLackNamespace(): boolean;
    /** The full reference, checked and copied: with the kind's default namespace where it lacks one. */
    reference(ref: ResourceRef): ResourceRef;
    /**
     * The same of one that was read here and has no other owner: it is not copied.
     *
     * @param known One that was checked: in a snapshot most have the kind and namespace of the one before.
     */
    ownReference(ref: ResourceRef, known: ResourceRef | undefined): ResourceRef;
    /** The kind and namespace of a list or watch, checked. */
    scope(kind: string, namespace: string | undefined): void;
    /** A format to read or write, for a kind if it is known already. */
    format(format: ResourceFormat, kind?: string): void;
    /** The size of a body, in bytes. */
    size(bytes: number, kind?: string): void;
    /** The size of an envelope: what is not payload is bounded too, or it could hold anything. */
    envelope(bytes: number, payloadBytes: number): void;
    /** A precondition, for a kind if it is known already. */
    precondition(write: "create" | "replace" | "delete", kind?: string): void;
}
//# sourceMappingURL=domain.d.ts.map