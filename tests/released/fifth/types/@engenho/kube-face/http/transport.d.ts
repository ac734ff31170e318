/**
 * Carries requests to the router and responses back: over Node's HTTP objects, or within the
 * process.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { type Writable } from "node:stream";
import type { ApiContext, ApiResponse } from "./exchange.ts";
/** Never rejects. */
export declare function serveHttp(context: ApiContext, request: IncomingMessage, response: ServerResponse): Promise<void>;
export declare function sendHttp({ code, body, contentType, warnings }: ApiResponse, request: IncomingMessage, response: ServerResponse): void;
/** A request for `KubeApi.fetch` or `KubeApi.send`. */
export interface KubeRequest {
    /** Default: `GET`. */
    readonly method?: string;
    /** For example `{ "content-type": "application/yaml" }`. */
    readonly headers?: Readonly<Record<string, string>>;
    /** A manifest or a patch, in the format that `content-type` names. */
    readonly body?: string | Uint8Array;
}
/** A complete response, from `KubeApi.send`. */
export interface KubeReply {
    /** The HTTP status code. */
    readonly status: number;
    /** The value of each `Warning` header, such as `299 - "text"`. */
    readonly warnings: readonly string[];
    /** The body, decoded as UTF-8. */
    readonly text: string;
}
/** @param onStream Receives the stream of a watch, so that the caller can end it. */
export declare function replyInProcess(context: ApiContext, url: string, request: KubeRequest, onStream: (stream: Writable) => void): Promise<KubeReply>;
/** @param onStream Receives the stream of a watch, so that the caller can end it. */
export declare function serveInProcess(context: ApiContext, url: string, request: KubeRequest, onStream: (stream: Writable) => void): Promise<Response>;
//# sourceMappingURL=transport.d.ts.map