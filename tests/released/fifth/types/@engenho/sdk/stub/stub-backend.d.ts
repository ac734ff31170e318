/** A placeholder backend. */
import { type Capabilities, type Diagnostics, type StoreBackend } from "../contract/index.ts";
/**
 * Rejects every operation with `unsupported`. Use it to wire up an application before its backend
 * is written.
 *
 * @example
 * const backend = new StubBackend("my-raft");
 * await backend.snapshot(); // rejects: [unsupported] my-raft: snapshot: this is a stub
 */
export declare class StubBackend implements StoreBackend {
    #private;
    /** The name passed to the constructor. */
    readonly name: string;
    /**
     * Declares no verbs and no formats, so that callers that check capabilities can avoid the error.
     */
    readonly capabilities: Capabilities;
    /** Creates a stub with this name in messages and `diagnostics()`, such as `my-raft`. */
    constructor(name: string);
    apply(): Promise<never>;
    get(): Promise<never>;
    list(): Promise<never>;
    delete(): Promise<never>;
    watch(): Promise<never>;
    snapshot(): Promise<never>;
    restore(): Promise<never>;
    resourceCount(): number;
    subscriberCount(): number;
    diagnostics(): Diagnostics;
    close(): Promise<void>;
    /** Closes the stub at the end of an `await using` block. */
    [Symbol.asyncDispose](): Promise<void>;
}
//# sourceMappingURL=stub-backend.d.ts.map