/** Sends requests to a kube-apiserver. */
import { type IncomingHttpHeaders } from "node:http2";
import type { Access } from "../access/access.ts";
export interface ApiRequest {
    readonly method?: "GET" | "POST" | "PATCH" | "DELETE";
    /** The path and query, starting at `/api` or `/apis`. */
    readonly path: string;
    readonly body?: string;
    readonly headers?: Readonly<Record<string, string>>;
    /** Only reads pass one. A write in flight is never cancelled. */
    readonly signal?: AbortSignal | undefined;
    /** Default: the client's time limit. */
    readonly timeoutMs?: number;
    /** How long a 429 is retried. Default: `timeoutMs`. */
    readonly retryMs?: number;
    /**
     * For watches: receives a successful response line by line, with no time limit. If it throws, the
     * request ends.
     */
    readonly onLine?: (line: string) => void;
}
export interface ApiResponse {
    readonly status: number;
    readonly headers: IncomingHttpHeaders;
    readonly text: string;
}
/** A client for one server and one user. */
export declare class ApiClient {
    #private;
    readonly host: string;
    constructor(access: Access, timeoutMs: number);
    /**
     * Returns the response, whatever its status. Retries a 429 after its `Retry-After`, and a 401
     * once with new credentials.
     *
     * @throws BackendError `unavailable` or `timeout`. Its outcome is `none` only if nothing can have
     *   been written.
     */
    send(request: ApiRequest): Promise<ApiResponse>;
    /** Makes later requests use a new connection. Requests in flight continue. */
    retireConnections(): void;
    /** Ends all requests in flight. */
    close(): void;
}
//# sourceMappingURL=api-client.d.ts.map