/** The address of a server and the credentials for it. */

import { readFile } from "node:fs/promises";
import type { ConnectionOptions } from "node:tls";
import { BackendError, type TcpEndpoint } from "@engenho/sdk";

export interface Access {
  /** `https://host:6443`. A gateway's URL may have a path, which precedes the API's paths. */
  readonly server: URL;
  /** Where to connect instead. The certificate must still be that of `server`. */
  readonly relay?: TcpEndpoint | undefined;
  /** The namespace for manifests that name none. Default `default`. */
  readonly namespace?: string | undefined;
  /** The TLS options for a new connection. */
  tls(): Promise<ConnectionOptions>;
  /**
   * The `authorization` header, or undefined if a client certificate identifies the user.
   *
   * @param wasRefused True if the server rejected the previous header. The cached credential is
   *   then not used.
   */
  authorization(wasRefused: boolean): Promise<string | undefined>;
}

export function endpointOf({ hostname, port }: URL): TcpEndpoint {
  return { host: hostname.replace(/^\[(.*)\]$/, "$1"), port: Number(port || 443) };
}

/** The `status` of an ExecCredential. */
export interface Credential {
  readonly token?: string;
  readonly clientCertificateData?: string;
  readonly clientKeyData?: string;
  readonly expirationTimestamp?: string | null;
}

export type CredentialSource = (wasRefused: boolean) => Promise<Credential>;

/** Caches a credential until it expires or is refused. Concurrent callers share one fetch. */
export function cached(fetch: () => Promise<Credential>): CredentialSource {
  let credential: Promise<Credential> | undefined;
  let expiresAt = 0;
  let isFetching = false;
  const renew = async (): Promise<Credential> => {
    isFetching = true;
    expiresAt = 0;
    try {
      const fetched = await fetch();
      expiresAt = fetched.expirationTimestamp ? Date.parse(fetched.expirationTimestamp) : Infinity;
      return fetched;
    } finally {
      isFetching = false;
    }
  };
  return (wasRefused) => {
    const isUsable = isFetching || (!wasRefused && Date.now() < expiresAt);
    if (credential === undefined || !isUsable) credential = renew();
    return credential;
  };
}

/**
 * Rereads a token file every minute. The kubelet renews a service account's token long before it
 * expires.
 */
export function tokenFile(path: string): CredentialSource {
  return cached(async () => ({
    token: (await readCredentialFile(path, "token")).toString().trim(),
    expirationTimestamp: new Date(Date.now() + 60_000).toISOString(),
  }));
}

/** @throws BackendError `unavailable` that names the file and its purpose. */
export async function readCredentialFile(path: string, purpose: string): Promise<Buffer> {
  try {
    return await readFile(path);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    const problem = code === "ENOENT" ? "does not exist" : `cannot be read (${code})`;
    const reason = `the ${purpose} file ${path} ${problem}; check its path in the kubeconfig`;
    throw new BackendError("unavailable", reason, { outcome: "none", retryable: false, cause });
  }
}
