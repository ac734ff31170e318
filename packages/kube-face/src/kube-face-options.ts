/** Where the server listens, and how it authenticates clients. */

import type { KubeApiOptions } from "./create-kube-api.ts";

/** Options of `createKubeFace`. */
export interface KubeFaceOptions extends KubeApiOptions {
  /** Default: a free port. */
  readonly port?: number;
  /**
   * The address to listen on. Default: `127.0.0.1`. An address other than loopback requires `tls`
   * and `token`.
   */
  readonly host?: string;
  /** The server's certificate and key, in PEM format. Default: plain HTTP. */
  readonly tls?: {
    /** Must be valid for `host`. The kubeconfig makes clients trust it. */
    readonly cert: string;
    /** Must not be encrypted. */
    readonly key: string;
  };
  /**
   * The bearer token that clients must send. Requires `tls`. Default: only this process's user and
   * root are admitted. Where the system does not show who owns a connection, as on macOS and
   * Windows, the path of the face's `url` is a secret that clients must send instead.
   */
  readonly token?: string;
  /** Whether every user of this machine may do everything, without a `token`. Default: false. */
  readonly allowLocalUsers?: boolean;
}

const loopback = new Set(["127.0.0.1", "::1", "localhost"]);

/**
 * @throws TypeError If the options would expose the store to the network, or lock out every client.
 */
export function checkOptions(options: KubeFaceOptions): void {
  const { host = "127.0.0.1", tls, token, allowLocalUsers } = options;
  if (token !== undefined && allowLocalUsers === true) {
    throw new TypeError("allowLocalUsers admits clients without the token: remove one of the two");
  }
  if (token !== undefined && tls === undefined) {
    throw new TypeError(
      "token requires tls, because kubectl does not send a token over plain HTTP",
    );
  }
  if (token === "") throw new TypeError("token must not be empty");
  if (!isLoopback(host) && (tls === undefined || token === undefined)) {
    throw new TypeError("tls and token are required when host is not a loopback address");
  }
}

export function isLoopback(host: string): boolean {
  return loopback.has(host.toLowerCase());
}
