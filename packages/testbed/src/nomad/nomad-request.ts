/** Plain requests to Nomad's HTTP API, for tests that act as another client. */

/**
 * Sends one request. `path` follows `/v1/`. Returns the parsed response, and throws an Error unless
 * the status is 200.
 */
export type NomadRequest = <Result = unknown>(
  method: "GET" | "POST" | "PUT" | "DELETE",
  path: string,
  body?: unknown,
) => Promise<Result>;

/** Returns a function that sends requests to the agent at this address. */
export function nomadRequest(address: string, token?: string): NomadRequest {
  return async <Result>(method: string, path: string, body?: unknown): Promise<Result> => {
    const response = await fetch(`${address}/v1/${path}`, {
      method,
      headers: token === undefined ? {} : { "x-nomad-token": token },
      body: body === undefined ? null : JSON.stringify(body),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
    return (text === "" ? undefined : JSON.parse(text)) as Result;
  };
}
