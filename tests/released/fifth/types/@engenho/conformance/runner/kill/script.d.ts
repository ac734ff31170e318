/** The writes that a child process makes before it is killed, as data that can be sent to it. */
import type { ResourceFormat, ResourceRef, StoreBackend } from "@engenho/sdk";
/** An unconditional apply. */
export interface ScriptApply {
    /** The kind of call. */
    readonly verb: "apply";
    /** The format of `body`. */
    readonly format: ResourceFormat;
    /** One manifest. */
    readonly body: Uint8Array;
}
/** An unconditional delete. */
export interface ScriptDelete {
    /** The kind of call. */
    readonly verb: "delete";
    /** The resource to delete. An earlier call of the script has created it. */
    readonly ref: ResourceRef;
}
/** One write. */
export type ScriptCall = ScriptApply | ScriptDelete;
/** Concurrent clients that each make one call at a time, and the moment of the kill. */
export interface Script {
    /** The calls of each client, in order. */
    readonly clients: readonly (readonly ScriptCall[])[];
    /** The kill is scheduled once this many calls, over all clients, have been acknowledged. */
    readonly acknowledged: number;
    /** How many turns of the event loop pass between that moment and the kill. */
    readonly turns: number;
}
/**
 * Runs a script. Calls `onAnswer` after each acknowledged call and `onEnd` when the kill is due.
 */
export declare function runScript(backend: StoreBackend, { clients, acknowledged, turns }: Script, onAnswer: (client: number) => void, onEnd: () => void): Promise<void>;
//# sourceMappingURL=script.d.ts.map