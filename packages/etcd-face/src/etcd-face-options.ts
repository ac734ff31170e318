/** Where the face listens, and how it authenticates clients. */

import type { BackendError } from "@engenho/sdk";
import { canReadOwners, isServerUrl, isWildcardHost } from "@engenho/sdk/internal";

/** Certificates and a key, all in PEM format. */
export interface EtcdFaceTls {
  /** The server's certificate. It must be valid for the host that clients connect to. */
  readonly cert: string;
  /** The certificate's private key. It must not be encrypted. */
  readonly key: string;
  /**
   * The authority that signs clients' certificates. Every client with such a certificate may do
   * everything.
   */
  readonly clientCa: string;
}

/** Options of `createEtcdFace`. */
export interface EtcdFaceOptions {
  /** Default: a free port. */
  readonly port?: number;
  /**
   * A second port, with the same host and TLS, for this face's own health checks and metrics. A
   * standby forwards those on `port` to the active face. Default: none.
   */
  readonly metricsPort?: number;
  /**
   * The address to listen on. Default: `127.0.0.1`. An address other than loopback requires `tls`.
   */
  readonly host?: string;
  /**
   * Turns on TLS, and requires a certificate from each client. Default: only this process's user
   * and root are admitted. Where the system does not show who owns a connection, as on macOS and
   * Windows, this or `allowLocalUsers` is required.
   */
  readonly tls?: EtcdFaceTls;
  /** Whether every user of this machine may do everything, without `tls`. Default: false. */
  readonly allowLocalUsers?: boolean;
  /**
   * The URL at which clients and standbys reach this face, such as `https://10.0.0.5:2379`. A
   * standby on a wildcard host requires it. Default: the host, or for a wildcard a name in the
   * certificate.
   */
  readonly advertiseUrl?: string;
  /**
   * Whether to wait while another face serves the store, and forward connections to it meanwhile.
   * Every part of the store must be shared. Default: false, which refuses to start beside it.
   */
  readonly standby?: boolean;
  /** kube-apiserver's `--etcd-prefix`. Default: `/registry`. */
  readonly prefix?: string;
  /**
   * The size of the data, counting 2 KiB for each key, at which writes that add to it are refused.
   * All data is in memory. Default: 2 GiB, like etcd's quota.
   */
  readonly maxBytes?: number;
  /**
   * The most memory for old versions of keys, in bytes. Beyond it the oldest are compacted, even if
   * a watch or a list in pages still needs them. Default: 1 GiB.
   */
  readonly maxHistoryBytes?: number;
  /**
   * Receives warnings, a line for the start and the end of an outage, and at most once a minute for
   * each kind of failed call. Default: nothing is logged.
   */
  readonly log?: (line: string) => void;
  /** Whether `log` also receives a line for each call. Default: false. */
  readonly logRequests?: boolean;
  /**
   * Called once if the face has closed itself: with `unavailable` if the store has failed for good,
   * with `locked` if another face has taken it over, and with the store's error if a standby cannot
   * load it. Default: the reason goes to `log`.
   */
  readonly onStoreFailure?: (error: BackendError) => void;
}

export const defaultPrefix = "/registry";

const loopback = new Set(["127.0.0.1", "::1", "localhost"]);

/** Whether the face admits only this process's user and root. */
export function checksOwners({ tls, allowLocalUsers }: EtcdFaceOptions): boolean {
  return tls === undefined && allowLocalUsers !== true;
}

/** @throws TypeError If the options would expose the store, or make no sense. */
export function checkOptions(options: EtcdFaceOptions): void {
  const { host = "127.0.0.1", tls, advertiseUrl, standby } = options;
  if (tls === undefined && !loopback.has(host.toLowerCase()))
    throw new TypeError("tls is required when host is not a loopback address");
  if (tls !== undefined) checkTls(tls);
  if (tls !== undefined && options.allowLocalUsers === true)
    throw new TypeError("allowLocalUsers admits clients without a certificate: remove it or tls");
  for (const name of ["maxBytes", "maxHistoryBytes"] as const)
    if (!((options[name] ?? 1) > 0)) throw new TypeError(`${name} must be a positive number`);
  const scheme = tls === undefined ? "http" : "https";
  if (advertiseUrl !== undefined && !isServerUrl(advertiseUrl, scheme))
    throw new TypeError(
      `advertiseUrl must be ${scheme}://HOST:PORT, with a host that is no wildcard`,
    );
  if (standby === true && advertiseUrl === undefined && isWildcardHost(host))
    throw new TypeError("advertiseUrl is required for a standby on a wildcard host");
}

/** @throws TypeError If the face must check the owners of connections, and cannot. */
export async function checkOwnersAreShown(options: EtcdFaceOptions): Promise<void> {
  const { host = "127.0.0.1", port = 0 } = options;
  if (checksOwners(options) && !(await canReadOwners(host, port)))
    throw new TypeError(
      "this system does not show who owns a connection: set tls to require certificates, or allowLocalUsers to admit every user of this machine",
    );
}

/** @throws TypeError */
export function checkTls({ cert, key, clientCa }: EtcdFaceTls): void {
  // Without an authority of its own, Node would accept any certificate from a public one.
  if (!(cert && key && clientCa)) throw new TypeError("tls needs cert, key and clientCa");
}

/** kube-apiserver cleans its prefix in the same way. */
export function cleanPrefix(prefix: string): string {
  const segments = prefix.split("/").filter((segment) => segment !== "" && segment !== ".");
  return segments.map((segment) => `/${segment}`).join("");
}
