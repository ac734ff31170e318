/** Waits until a starting server's discovery lists all of its kinds. */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError } from "@engenho/sdk";
import type { ApiClient } from "./api-client.ts";
import { definitionKind } from "./served-kinds.ts";

/** The checks of `/readyz` that fail until discovery has the custom and the aggregated kinds. */
const pendingChecks =
  /^\[-\]poststarthook\/(start-apiextensions-controllers|apiservice-discovery-controller) /m;

const pollMs = 250;

/**
 * A starting server answers with an incomplete discovery, so a store would seem to lack objects.
 * Other failures of `/readyz` are ignored, because a sick cluster must still allow a backup.
 *
 * @param kinds The store's option.
 * @throws BackendError `unavailable` if the server is still starting after `timeoutMs`, and the
 *   store can hold custom kinds.
 */
export async function awaitDiscovery(
  client: ApiClient,
  timeoutMs: number,
  kinds?: readonly string[],
): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  // A proxy may drop this path. Once the server has said that it is starting, it has to answer.
  let response = await client.send({ path: "/readyz" }).catch(() => undefined);
  while (response !== undefined && pendingChecks.test(response.text)) {
    if (performance.now() >= deadline) {
      // One unreadable definition keeps a server starting for good. It still serves other kinds.
      if (kinds?.every((kind) => kind !== definitionKind && !kind.includes("."))) return;
      const reason = `the kube-apiserver at ${client.host} is still starting: try again`;
      throw new BackendError("unavailable", reason, { outcome: "none" });
    }
    await sleep(pollMs);
    response = await client.send({ path: "/readyz" });
  }
}
