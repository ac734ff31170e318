/** Makes Node accept the servers that kubectl, etcdctl and nomad accept, which all use Go's TLS. */
import type { ConnectionOptions } from "node:tls";
/**
 * Returns the options for connections to a host. They differ from Node's defaults in four ways:
 *
 * - Every certificate in `ca` is trusted, also an intermediate one or the server's own.
 * - Without `ca`, the operating system's authorities are trusted as well as Node's.
 * - A certificate may have an RSA key of 1,024 bits, as it could up to Node 22.
 * - An IP address is verified, but is not sent as the server name, which Node 25 refuses to do.
 *
 * @param host A name or an IP address, with or without brackets.
 * @throws Error for a client certificate or key that is invalid, or if they do not match.
 */
export declare function clientTlsOptions(host: string, options: ConnectionOptions): ConnectionOptions;
//# sourceMappingURL=client-tls-options.d.ts.map