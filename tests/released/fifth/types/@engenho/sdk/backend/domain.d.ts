/**
 * Validates requests against a backend's capabilities: kinds, names, formats, sizes and
 * preconditions.
 */
import { type Capabilities, type ResourceFormat, type ResourceRef } from "../contract/index.ts";
/**
 * Validates requests against a backend's capabilities. Each method throws a BackendError if its
 * argument is not allowed.
 */
export declare class Domain {
    #private;
    /**
     * @param defaultNamespace The default for the built-in namespaced kinds that have no entry of
     *   their own.
     * @throws TypeError if a kind's `names` is not a valid regular expression.
     */
    constructor(capabilities: Capabilities, defaultNamespace?: string);
    /** The backend's size limit for a manifest, in bytes. */
    get maxBodyBytes(): number;
    /** Whether a stored resource may lack its default namespace, because it predates the default. */
    get mayLackNamespace(): boolean;
    /** Validates and copies a reference, and adds the kind's default namespace if it has none. */
    reference(ref: ResourceRef): ResourceRef;
    /**
     * Like `reference`, but does not copy. Use it only on objects that no caller can modify.
     *
     * @param known An already validated reference, whose kind and namespace need not be checked
     *   again.
     */
    ownReference(ref: ResourceRef, known: ResourceRef | undefined): ResourceRef;
    /** Validates the kind and namespace of a list or watch. */
    scope(kind: string, namespace: string | undefined): void;
    /** Checks that a format is supported, by this kind if one is given. */
    format(format: ResourceFormat, kind?: string): void;
    /** Checks the size of a body in bytes, against this kind's limit if one is given. */
    size(bytes: number, kind?: string): void;
    /**
     * Checks the size of an envelope. Without this limit, a small payload could carry any amount of
     * other data.
     */
    envelope(bytes: number, payloadBytes: number): void;
    /** Checks that a conditional write is supported, by this kind if one is given. */
    precondition(write: "create" | "replace" | "delete", kind?: string): void;
}
//# sourceMappingURL=domain.d.ts.map