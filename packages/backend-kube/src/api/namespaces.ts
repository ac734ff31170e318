/** Creates namespaces. */

import { prefixLabel } from "../objects/marks.ts";
import type { ApiClient } from "./api-client.ts";
import { apiError } from "./api-error.ts";

export const namespacesPath = "/api/v1/namespaces";

/**
 * Does nothing if the namespace exists.
 *
 * @param prefix That of a test store, which ends in a hyphen, or else empty.
 */
export async function createNamespace(
  client: ApiClient,
  name: string | undefined,
  prefix: string,
): Promise<void> {
  const labels = prefix === "" ? undefined : { [prefixLabel]: prefix.slice(0, -1) };
  const body = JSON.stringify({ metadata: { name, labels } });
  const { status, text } = await client.send({ method: "POST", path: namespacesPath, body });
  if (status >= 300 && status !== 409) throw apiError(status, text, "none");
}
