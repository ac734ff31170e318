/** A backend that is not there yet, and says so. */
import { type Capabilities, type Diagnostics, type StoreBackend } from "../contract/index.ts";
/**
 * Rejects every verb with `unsupported`, naming verb and backend, so that what is built around a
 * backend can start before the backend is there.
 *
 * @example
 * const backend = new StubBackend("my-raft");
 * await backend.snapshot(); // rejects: [unsupported] my-raft: snapshot: this is a stub
 */
export declare class StubBackend implements StoreBackend {
    #private;
    /** As it was given. */
    readonly name: string;
    /** No verb and no format is claimed, so that whoever looks first need not fail. */
    readonly capabilities: Capabilities;
    /** A stub that messages and `diagnostics()` call by this name: `my-raft`. */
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
    /** Closes it, at the end of an `await using` block. */
    [Symbol.asyncDispose](): Promise<void>;
}
//# sourceMappingURL=stub-backend.d.ts.map