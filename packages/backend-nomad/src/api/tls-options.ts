/** The TLS options of each new connection. */

import type { ConnectionOptions } from "node:tls";
import { clientTlsOptions, type TlsFiles, withoutUndefined } from "@engenho/sdk/internal";
import type { NomadBackendOptions } from "../nomad-options.ts";

/** Only the plugin sets `files`, because the public options hold no paths. */
export type Tls = NonNullable<NomadBackendOptions["tls"]> & { readonly files?: TlsFiles };

/** Equal as JSON for settings whose connections are alike, also after a renewal. */
export function tlsIdentityOf(tls: Tls = {}): unknown {
  return [tlsSettingsOf(tls), tls.files?.paths];
}

/** @throws TypeError For an invalid client certificate or key. So does the returned function. */
export function currentTlsOptions(host: string, tls: Tls = {}): () => ConnectionOptions {
  const settings = tlsSettingsOf(tls);
  let texts = tls.files?.read();
  let options = tlsOptionsOf(host, { ...settings, ...texts });
  return () => {
    const current = tls.files?.read();
    // Loading authorities is slow.
    if (current !== texts) options = tlsOptionsOf(host, { ...settings, ...current });
    texts = current;
    return options;
  };
}

function tlsSettingsOf(tls: Tls): ConnectionOptions {
  const [ca, cert, key] = [tls.ca, tls.cert, tls.key].map((pem) =>
    pem ? Buffer.from(pem) : undefined,
  );
  const rejectUnauthorized = tls.skipVerify === true ? false : undefined;
  return withoutUndefined({ ca, cert, key, servername: tls.serverName, rejectUnauthorized });
}

function tlsOptionsOf(host: string, settings: ConnectionOptions): ConnectionOptions {
  try {
    return clientTlsOptions(host, settings);
  } catch (cause) {
    const problem = `tls must be certificates and their key in PEM: ${(cause as Error).message}`;
    throw new TypeError(problem, { cause });
  }
}
