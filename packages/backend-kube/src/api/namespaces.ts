/** Creates namespaces. */

import { prefixLabel, testStoreLabel } from "../objects/marks.ts";
import type { ApiClient } from "./api-client.ts";
import { apiError } from "./api-error.ts";

export const namespacesPath = "/api/v1/namespaces";

/** Does nothing if the namespace exists. The prefix is empty, except in a test store. */
export async function createNamespace(
  client: ApiClient,
  name: string | undefined,
  { prefix, store }: { readonly prefix: string; readonly store: string },
): Promise<void> {
  const labels =
    prefix === "" ? undefined : { [prefixLabel]: prefix.slice(0, -1), [testStoreLabel]: store };
  const body = JSON.stringify({ metadata: { name, labels } });
  const { status, text } = await client.send({ method: "POST", path: namespacesPath, body });
  if (status >= 300 && status !== 409) throw apiError(status, text, "none");
}
