/** Tags errors and events with the federation member that produced them. */
import { type Resource, type Watch, type WatchEvent } from "@engenho/sdk";
/** Identifies a resource's member. Two members can hold resources with the same reference. */
export interface FromMember {
    /** The index of the member. */
    readonly member: number;
}
/** A watch over several members; the resource of each change names its member. */
export type FederatedWatch = Pick<Watch, "close"> & AsyncDisposable & AsyncIterable<Exclude<WatchEvent, Record<"resource", Resource>> | (Extract<WatchEvent, Record<"resource", Resource>> & Record<"resource", FromMember>), undefined>;
/** Awaits a member's result. An error keeps its code and gets the member's index as a prefix. */
export declare function fromMember<T>(member: number, answer: Promise<T>): Promise<T>;
export declare function markWatch(member: number, watch: Watch): Watch;
//# sourceMappingURL=member.d.ts.map