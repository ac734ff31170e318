/** Sends requests to a Kubernetes API, and turns its refusals into errors. */

import type { KubeApi, KubeReply, KubeRequest } from "@engenho/kube-face";
import { BackendError } from "@engenho/sdk";

export type Api = Pick<KubeApi, "fetch" | "send">;

/** The API of a server in another process. */
export function apiOver(fetch: KubeApi["fetch"]): Api {
  return { fetch, send: async (path, request) => replyOf(await fetch(path, request)) };
}

async function replyOf(response: Response): Promise<KubeReply> {
  const warning = response.headers.get("warning");
  const warnings = warning === null ? [] : [warning];
  return { status: response.status, warnings, text: await response.text() };
}

function refusal({ status, text }: KubeReply, path: string): BackendError {
  const body = text.startsWith("{") ? JSON.parse(text) : {};
  const { message = `HTTP ${status} for ${path}`, details } = body;
  if (details?.storeCode === "permission_denied")
    return new BackendError("permission_denied", message);
  return new BackendError(status === 404 ? "not_found" : "invalid_manifest", message);
}

/** @throws BackendError with the server's message if the request has failed. */
export function checked(reply: KubeReply, path: string): KubeReply {
  if (reply.status >= 300) throw refusal(reply, path);
  return reply;
}

/** @throws BackendError */
export async function requestJson<T>(api: Api, path: string, request?: KubeRequest): Promise<T> {
  return JSON.parse(checked(await api.send(path, request), path).text) as T;
}

/** @throws BackendError */
export async function requestStream(
  api: Api,
  path: string,
  request: KubeRequest,
): Promise<Response> {
  const response = await api.fetch(path, request);
  if (response.ok) return response;
  throw refusal(await replyOf(response), path);
}
