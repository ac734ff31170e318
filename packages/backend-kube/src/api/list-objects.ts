/** Lists a collection, page by page. */

import { BackendError } from "@engenho/sdk";
import type { KubeObject } from "../objects/kube-object.ts";
import type { ApiClient, ApiRequest } from "./api-client.ts";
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
}

interface Page {
  readonly metadata?: { readonly resourceVersion?: string; readonly continue?: string };
  readonly items?: readonly KubeObject[] | null;
}

/** Plain JSON is the fallback for aggregated servers that cannot return metadata alone. */
const metadataHeaders = {
  accept: "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json",
};

/** @throws BackendError if the server cannot be reached at all. */
export async function listObjects(
  client: ApiClient,
  { path, query, metadataOnly, ...limits }: ListRequest,
): Promise<ObjectList | ListRefusal> {
  const headers = metadataOnly ? metadataHeaders : {};
  const firstPage = `${path}?${query === undefined ? "" : `${query}&`}limit=500`;
  const items: KubeObject[] = [];
  let next = "";
  try {
    for (;;) {
      const pagePath = `${firstPage}&continue=${encodeURIComponent(next)}`;
      const response = await client.send({ ...limits, path: pagePath, headers });
      const { status, text } = response;
      if (status >= 300 && status !== 404) return { status, error: apiError(status, text, "none") };
      if (status === 404) return { items, version: "0" };
      const page = pageOf(text);
      if (page === undefined)
        return { status: 502, error: apiError(502, "the response is not a list", "none") };
      for (const item of page.items ?? []) items.push(item);
      next = page.metadata?.continue ?? "";
      if (next === "") return { items, version: page.metadata?.resourceVersion };
    }
  } catch (error) {
    if (BackendError.is(error, "timeout")) return { status: 504, error };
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
