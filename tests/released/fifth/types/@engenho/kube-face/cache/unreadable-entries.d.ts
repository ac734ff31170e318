/**
 * The entries of a kind that are no manifests, as when kube-apiserver has stored protobuf or
 * ciphertext.
 */
import { type ResourceRef, type Revision, type WatchEvent } from "@engenho/sdk";
export interface UnreadableEntry {
    readonly ref: ResourceRef;
    readonly revision: Revision;
    /** A store keeps Nomad's jobs under the same kind as those of Kubernetes. */
    readonly isNomadJob: boolean;
}
export declare class UnreadableEntries {
    #private;
    get hasCiphertext(): boolean;
    note(event: WatchEvent): void;
    /** The entries that are Kubernetes objects. An undefined namespace or name matches all. */
    objects(namespace: string | undefined, name?: string): readonly UnreadableEntry[];
    /** Says what a read must leave out, if anything. */
    describe(plural: string, namespace: string | undefined, name: string | undefined): string | undefined;
}
//# sourceMappingURL=unreadable-entries.d.ts.map