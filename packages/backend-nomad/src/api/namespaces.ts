/** Lists the namespaces in which the token has any rights. */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError } from "@engenho/sdk";
import type { ApiClient } from "./api-client.ts";
import { apiError, parseResponse } from "./api-error.ts";

interface NamespaceList {
  readonly names: readonly string[];
  readonly index: number;
}

/** The pause after a request that failed, or that returned without a change. */
const pauseMs = 1_000;

/**
 * @param afterIndex Waits for a change after this index, for less time than proxies usually allow.
 * @throws BackendError
 */
export async function listNamespaces(
  client: ApiClient,
  signal: AbortSignal,
  afterIndex = 0,
): Promise<NamespaceList> {
  const query = afterIndex > 0 ? { index: String(afterIndex), wait: "25s" } : {};
  const response = await client.sendAlone({ path: "namespaces", query }, signal);
  if (response.status !== 200) throw apiError(response, "none");
  const listed = parseResponse(response.text, "none") as readonly { Name: string }[] | null;
  return { names: (listed ?? []).map(({ Name }) => Name), index: response.index };
}

/**
 * Reports the list, and then every change, until the signal is aborted or Nomad refuses. It never
 * rejects: without it, a new namespace is still noticed at the next write or heartbeat.
 */
export async function followNamespaces(
  client: ApiClient,
  signal: AbortSignal,
  onListed: (names: readonly string[]) => void,
): Promise<void> {
  let index = 0;
  while (!signal.aborted) {
    const before = index;
    try {
      const list = await listNamespaces(client, signal, index);
      ({ index } = list);
      onListed(list.names);
    } catch (error) {
      if (!BackendError.is(error) || !error.retryable) return;
    }
    if (index === before) await sleep(pauseMs, undefined, { signal }).catch(() => {});
  }
}
