/** Marks errors and events with the member of a federation that they come from. */
import { type Resource, type Watch, type WatchEvent } from "@engenho/sdk";
/** Tells resources apart that two members have under the same reference. */
export interface FromMember {
    /** The index of the member. */
    readonly member: number;
}
/** A watch over several members; the resource of each change names its member. */
export type FederatedWatch = Pick<Watch, "close"> & AsyncDisposable & AsyncIterable<Exclude<WatchEvent, Record<"resource", Resource>> | (Extract<WatchEvent, Record<"resource", Resource>> & Record<"resource", FromMember>), undefined>;
/** The member's answer, or its error with the same code and the member named. */
export declare function askMember<T>(member: number, answer: Promise<T>): Promise<T>;
export declare function markWatch(member: number, watch: Watch): Watch;
//# sourceMappingURL=member.d.ts.map