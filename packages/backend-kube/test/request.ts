/** Sends requests straight to a server, as another client would. */

import { type Agent, request } from "node:https";

/** A server and the credentials for it. */
export interface RequestTarget {
  readonly endpoint: string;
  readonly token: string;
  readonly ca: string;
}

/** Sends one request and returns the response's JSON. */
export type SendRequest = <T = unknown>(
  method: string,
  path: string,
  body?: unknown,
  /** Error statuses that are not thrown. */
  allowed?: readonly number[],
  type?: string,
) => Promise<T>;

/** @param agent Default: a connection for each request, so that none stays open. */
export function requester(
  { endpoint, token, ca }: RequestTarget,
  agent: Agent | false = false,
): SendRequest {
  return (method, path, body, allowed = [], type) =>
    new Promise((resolve, reject) => {
      const usual = method === "PATCH" ? "application/apply-patch+yaml" : "application/json";
      const headers = { authorization: `Bearer ${token}`, "content-type": type ?? usual };
      const options = { method, ca, headers, agent };
      const asking = request(`${endpoint}${path}`, options, (response) => {
        const chunks: Buffer[] = [];
        response.on("data", (chunk: Buffer) => void chunks.push(chunk));
        response.on("end", () => {
          const text = Buffer.concat(chunks).toString();
          const { statusCode = 0 } = response;
          // The server answers in plain text for a kind that it does not have.
          const isJson = text.startsWith("{");
          if (statusCode < 300) resolve(JSON.parse(text));
          else if (allowed.includes(statusCode)) resolve(isJson ? JSON.parse(text) : ({} as never));
          else reject(new Error(`${method} ${path}: ${statusCode} ${text}`));
        });
      });
      asking.on("error", reject);
      asking.end(body === undefined ? undefined : JSON.stringify(body));
    });
}
