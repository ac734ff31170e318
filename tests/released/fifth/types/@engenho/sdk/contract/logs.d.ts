/** The output of a resource that runs, such as a Pod. */
/// <reference lib="esnext.disposable" preserve="true" />
/** Selects the output to read. The fields are those of `kubectl logs`. */
export interface LogSelection {
    /** The container's name. It can be omitted if the resource has only one. */
    readonly container?: string | undefined;
    /** Keep reading until the container ends. Default: false. */
    readonly follow?: boolean | undefined;
    /** Start with only this many of the most recent lines. Default: all. */
    readonly tail?: number | undefined;
    /** Read the container's previous run, before its last restart. Default: false. */
    readonly previous?: boolean | undefined;
    /** Start each line with its RFC 3339 time and a space. Default: false. */
    readonly timestamps?: boolean | undefined;
    /** Omit lines written before this time. Default: none are omitted. */
    readonly since?: Date | undefined;
}
/** Options of logs. */
export interface LogOptions extends LogSelection {
    /**
     * Cancels the call, which then rejects with `aborted`. Once the call has resolved, it ends the
     * iteration.
     */
    readonly signal?: AbortSignal;
}
/**
 * Output in chunks, which need not end at line breaks. Iterate it once, and close it when you are
 * done; leaving a `for await` loop also closes it.
 *
 * @example
 * await using logs = await backend.logs?.(pod, { follow: true });
 * for await (const chunk of logs ?? []) process.stdout.write(chunk);
 */
export interface LogStream extends AsyncIterable<Uint8Array>, AsyncDisposable {
    /** Ends the iteration, including a pending `next`. Idempotent. */
    close(): Promise<void>;
}
//# sourceMappingURL=logs.d.ts.map