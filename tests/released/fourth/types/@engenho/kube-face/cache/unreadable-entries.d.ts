/**
 * The entries of a kind that are no manifests, as when kube-apiserver has stored protobuf or
 * ciphertext.
 */
import { type WatchEvent } from "@engenho/sdk";
export declare class UnreadableEntries {
    #private;
    note(event: WatchEvent): void;
    /** Says what a read must leave out, if anything. */
    describe(plural: string, namespace: string | undefined, name: string | undefined): string | undefined;
}
//# sourceMappingURL=unreadable-entries.d.ts.map