/** Lists a collection, page by page. */

import { BackendError } from "@engenho/sdk";
import type { KubeObject } from "../objects/kube-object.ts";
import type { ApiClient, ApiRequest, ApiResponse } from "./api-client.ts";
import { apiError } from "./api-error.ts";
import { parseExactly } from "./parse-exactly.ts";
import { mayBeCustom } from "./served-kinds.ts";

export interface ObjectList {
  readonly items: readonly KubeObject[];
  /** The list's `resourceVersion`, or `0` if the server does not serve the kind. */
  readonly version: string | undefined;
}

/** A list that the server refused, did not answer in time, or answered with something else. */
export interface ListRefusal {
  /** The HTTP status. A timeout counts as 504, and a response that is not a list as 502. */
  readonly status: number;
  readonly error: BackendError;
}

interface ListRequest extends Pick<ApiRequest, "path" | "signal" | "timeoutMs" | "retryMs"> {
  readonly query?: string;
  readonly metadataOnly: boolean;
  /** If true, the list stops after its first item. */
  readonly versionOnly?: boolean;
}

interface Page {
  readonly metadata?: { readonly resourceVersion?: string; readonly continue?: string };
  readonly items?: readonly KubeObject[] | null;
}

const pageItems = 500;
const shrinkFactor = 8;

/** Plain JSON is the fallback for aggregated servers that cannot return metadata alone. */
const metadataHeaders = {
  accept: "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json",
};

/** @throws BackendError if the server cannot be reached at all. */
export async function listObjects(
  client: ApiClient,
  { path, query, metadataOnly, versionOnly = false, ...limits }: ListRequest,
): Promise<ObjectList | ListRefusal> {
  const headers = metadataOnly ? metadataHeaders : {};
  const selection = `${path}?${query === undefined ? "" : `${query}&`}`;
  const items: KubeObject[] = [];
  let next = "";
  let limit = versionOnly ? 1 : pageItems;
  try {
    for (;;) {
      const pagePath = `${selection}limit=${limit}&continue=${encodeURIComponent(next)}`;
      const response = await readPage(client, { ...limits, path: pagePath, headers }, limit);
      if (response === "cut off") {
        limit = Math.ceil(limit / shrinkFactor);
        continue;
      }
      const { status, text } = response;
      if (status >= 300 && status !== 404) return { status, error: apiError(status, text, "none") };
      if (status === 404) return { items, version: "0" };
      const page = pageOf(text);
      if (page === undefined)
        return { status: 502, error: apiError(502, "the response is not a list", "none") };
      for (const item of page.items ?? []) items.push(item);
      next = page.metadata?.continue ?? "";
      if (next === "" || versionOnly) return { items, version: page.metadata?.resourceVersion };
    }
  } catch (error) {
    if (BackendError.is(error, "timeout")) return { status: 504, error };
    throw error;
  }
}

/** The server resets a response that takes over a minute, so a slow link needs smaller pages. */
async function readPage(
  client: ApiClient,
  request: ApiRequest,
  limit: number,
): Promise<ApiResponse | "cut off"> {
  let hasBegun = false;
  try {
    return await client.send({ ...request, onData: () => (hasBegun = true) });
  } catch (error) {
    if (hasBegun && limit > 1 && BackendError.is(error, "unavailable")) return "cut off";
    throw error;
  }
}

/** An aggregated server, or a proxy in front of it, may send anything. */
function pageOf(text: string): Page | undefined {
  try {
    const page = parseExactly(text) as Page;
    return (page.items ?? []).every(({ metadata }) => metadata.name) ? page : undefined;
  } catch {
    return undefined;
  }
}

/** Whether a status concerns only one kind's own server or webhook, and not the whole cluster. */
export function isBrokenKind(group: string, status: number): boolean {
  // 410 means that the list took too long. An aggregated server that distrusts the kube-apiserver
  // sends 401.
  return mayBeCustom(group) && status !== 403 && status !== 410;
}
