/** Lists a collection, page by page. */

import { BackendError } from "@engenho/sdk";
import type { KubeObject } from "../objects/kube-object.ts";
import type { ApiClient, ApiRequest } from "./api-client.ts";
import { apiError, dataOf } from "./api-error.ts";

export interface ObjectList {
  readonly items: readonly KubeObject[];
  /** The list's `resourceVersion`, or 0 if the server does not serve the kind. */
  readonly version: bigint;
}

/** A list that the server refused or did not answer in time. */
export interface ListRefusal {
  /** The HTTP status. A timeout counts as 504. */
  readonly status: number;
  readonly error: BackendError;
}

interface ListRequest extends Pick<ApiRequest, "path" | "signal" | "timeoutMs" | "retryMs"> {
  readonly query?: string;
  readonly metadataOnly: boolean;
}

interface Page {
  readonly metadata: { readonly resourceVersion?: string; readonly continue?: string };
  readonly items: readonly KubeObject[] | null;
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
      const page = dataOf(response) as Page | undefined;
      for (const item of page?.items ?? []) items.push(item);
      next = page?.metadata.continue ?? "";
      if (next === "") return { items, version: BigInt(page?.metadata.resourceVersion ?? 0) };
    }
  } catch (error) {
    if (BackendError.is(error, "timeout")) return { status: 504, error };
    throw error;
  }
}
