/** Waits for a resourceVersion that the store has not reached yet. */

import { setTimeout as sleep } from "node:timers/promises";
import type { KindCache } from "../cache/kind-cache.ts";
import { ApiError } from "./api-error.ts";

/** kube-apiserver waits as long. */
const waitMs = 3_000;
const pollMs = 100;

/** The `resourceVersion` parameter, or 0 if there is none. */
export function requestedVersion(query: URLSearchParams): bigint {
  const text = query.get("resourceVersion") ?? "";
  return /^\d{1,40}$/.test(text) ? BigInt(text) : 0n;
}

/**
 * Without positions, a higher version is from another process, and waiting would not help.
 *
 * @throws ApiError 504, with the cause that makes client-go list again.
 * @throws BackendError
 */
export async function awaitVersion(cache: KindCache, version: bigint): Promise<void> {
  if (!cache.hasPositions || version <= cache.latest) return;
  const deadline = performance.now() + waitMs;
  do {
    await cache.catchUp();
    if (version <= cache.latest) return;
    await sleep(pollMs);
  } while (performance.now() < deadline);
  const message = `Timeout: Too large resource version: ${version}, current: ${cache.latest}`;
  const causes = [{ reason: "ResourceVersionTooLarge", message: "Too large resource version" }];
  throw new ApiError(504, "Timeout", message, { causes, retryAfterSeconds: 1 });
}
