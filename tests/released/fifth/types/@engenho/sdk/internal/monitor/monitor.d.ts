/** What the operator of a face sees: health checks, metrics and log lines. */
import { type Clock } from "../../backend/index.ts";
import { BackendError, type StoreBackend } from "../../contract/index.ts";
/** The options that every face has for its operator. */
export interface MonitorOptions {
    /** Receives a line for each outage, recovery, damaged entry and kind of server error. */
    readonly log?: (line: string) => void;
    /** Whether `log` also receives a line for each request. */
    readonly logRequests?: boolean;
    /** Called once if the store has failed for good, and must be opened again. */
    readonly onStoreFailure?: (error: BackendError) => void;
}
/** A request that has been answered. `verb`, `resource` and `code` must each have few values. */
export interface AnsweredRequest {
    readonly verb: string;
    readonly resource: string;
    readonly code: string;
    /** The URL or the key, for the log. */
    readonly target: string;
    /** The value of `performance.now()` when the request arrived. */
    readonly startedAt: number;
    /** Set if the server is at fault. Each kind is logged at most once a minute. */
    readonly failure?: {
        readonly kind: string;
        readonly message: string;
    } | undefined;
}
/** The response to a health check or to a request for metrics. */
export interface MonitorReply {
    readonly code: number;
    readonly contentType: string;
    readonly body: string;
}
/** Whether the path is that of a health check, which load balancers request without a token. */
export declare function isHealthPath(path: string): boolean;
/** Follows one store and the requests that a face answers from it. */
export declare class Monitor {
    #private;
    constructor(store: StoreBackend, options: MonitorOptions, clock?: Clock);
    /** Writes one line to the log, without control characters. */
    log(line: string): void;
    /** Counts a request, and logs it if it failed or if requests are logged. */
    record({ verb, resource, code, target, startedAt, failure }: AnsweredRequest): void;
    /** Call it when the store did not answer a request. It finds out whether an outage has begun. */
    suspectOutage(): void;
    /** Answers `/livez`, `/readyz`, `/healthz` and `/metrics`. Returns undefined for other paths. */
    answer(path: string): Promise<MonitorReply> | undefined;
    /** Stops the checks and the log. */
    close(): void;
}
//# sourceMappingURL=monitor.d.ts.map