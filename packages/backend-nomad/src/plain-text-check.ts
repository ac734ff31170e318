/** Keeps credentials from going in plain text to a server that expects TLS. */

import { invalidAddress } from "@engenho/sdk";
import { ApiClient } from "./api/api-client.ts";
import { defaultTimeoutMs } from "./create-nomad-backend.ts";
import type { NomadBackendOptions } from "./nomad-options.ts";

/**
 * Sends one request without a token or password. Nomad and nginx answer plain text on a TLS port
 * with status 400, which this endpoint never has otherwise.
 *
 * @throws BackendError `invalid_reference` if the server uses TLS, or `unavailable`.
 */
export async function checkAcceptsPlainText(options: NomadBackendOptions): Promise<void> {
  const { origin, host, pathname } = new URL(options.address);
  const client = new ApiClient(
    { address: origin + pathname },
    options.timeoutMs ?? defaultTimeoutMs,
  );
  try {
    if ((await client.send({ path: "status/leader" })).status !== 400) return;
  } finally {
    client.close();
  }
  throw invalidAddress(`Nomad at ${host} uses TLS: set NOMAD_ADDR=https://${host}`);
}
