/** How a server is reached, and who we are there. */

import { readFile } from "node:fs/promises";
import type { ConnectionOptions } from "node:tls";

/** One server, and credentials for it. */
export interface Access {
  /** `https://host:6443`, with a path before those of the API where a gateway has one. */
  readonly server: URL;
  /** Where what names no namespace is. Default `default`. */
  readonly namespace?: string | undefined;
  /** For a new connection. */
  tls(): Promise<ConnectionOptions>;
  /**
   * The header `authorization`; undefined where the certificate says who we are.
   *
   * @param isRefused Whether the server did not take the last one: it is not taken from memory then.
   */
  authorization(isRefused: boolean): Promise<string | undefined>;
}

/** The `status` of an ExecCredential. */
export interface Credential {
  readonly token?: string;
  readonly clientCertificateData?: string;
  readonly clientKeyData?: string;
  readonly expirationTimestamp?: string | null;
}

/** Gives what it had until that expires or was refused; callers at the same time share one answer. */
export function kept(ask: () => Promise<Credential>): (isRefused: boolean) => Promise<Credential> {
  let value: Promise<Credential> | undefined;
  let [end, isAsking] = [0, false];
  return (isRefused) => {
    if (value !== undefined && (isAsking || (!isRefused && Date.now() < end))) return value;
    isAsking = true;
    const asked = ask().finally(() => (isAsking = false));
    asked.then(
      ({ expirationTimestamp: time }) => (end = time ? Date.parse(time) : Infinity),
      () => (end = 0),
    );
    return (value = asked);
  };
}

/** A token in a file that something renews long before it ends, as the kubelet does for service accounts. */
export function tokenFile(path: string): ReturnType<typeof kept> {
  return kept(async () => ({
    token: (await readFile(path, "utf8")).trim(),
    expirationTimestamp: new Date(Date.now() + 60_000).toISOString(),
  }));
}
