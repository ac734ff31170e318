/** Makes Node accept the servers that kubectl, etcdctl and nomad accept, which all use Go's TLS. */

import { Buffer } from "node:buffer";
import { getBuiltinModule } from "node:process";
import type { ConnectionOptions, PeerCertificate } from "node:tls";
import { otherRuntime } from "../plugins/runtime.ts";

const blockStart = "-----BEGIN CERTIFICATE-----";
const blockEnd = "-----END CERTIFICATE-----";

/**
 * Returns the options for connections to a host. They differ from Node's defaults in four ways:
 *
 * - Every certificate in `ca` is trusted, also an intermediate one or the server's own.
 * - Without `ca`, the operating system's authorities are trusted as well as Node's.
 * - A certificate may have an RSA key of 1,024 bits.
 * - An IP address is verified, but is not sent as the server name, which Node refuses to do.
 *
 * @param host A name or an IP address, with or without brackets.
 * @throws Error for a client certificate or key that is invalid, or if they do not match.
 */
export function clientTlsOptions(host: string, options: ConnectionOptions): ConnectionOptions {
  // Not imported, because every command loads this module and few open a TLS connection.
  const tls = getBuiltinModule("node:tls");
  const { isIP } = getBuiltinModule("node:net");
  const ca = options.ca
    ? [options.ca].flat().flatMap(certificatesIn)
    : [...new Set([...tls.getCACertificates("default"), ...tls.getCACertificates("system")])];
  // OpenSSL's level 1 is Go's rule for certificates. A level in Node's own settings comes later,
  // and wins.
  const level = otherRuntime?.hasOpenSsl !== false && {
    ciphers: `@SECLEVEL=1:${tls.DEFAULT_CIPHERS}`,
  };
  const context = { ...level, ...options, ca, allowPartialTrustChain: true };
  // That level would also allow a weak key exchange, which Go does not have.
  const common = { minDHSize: 2_048, ...options, secureContext: tls.createSecureContext(context) };
  const name = (options.servername || host).replace(/^\[(.*)\]$/, "$1");
  if (isIP(name) === 0) return { ...common, servername: name };
  return {
    checkServerIdentity: (_, certificate) => checkAddress(name, certificate),
    ...common,
    servername: otherRuntime?.allowsEmptyServerName === false ? undefined : "",
  };
}

/** Node would stop at the first block that it cannot parse, and drop the certificates after it. */
function certificatesIn(pem: string | Uint8Array): string[] {
  const text = Buffer.from(pem).toString();
  const certificates = blocksIn(text);
  return certificates.length > 0 ? certificates : [text];
}

/** In Node 26.4 and its neighbours, `tls.checkServerIdentity` takes an IPv6 address for a name. */
function checkAddress(address: string, { raw }: PeerCertificate): Error | undefined {
  const { X509Certificate } = getBuiltinModule("node:crypto");
  const certificate = new X509Certificate(raw);
  if (certificate.checkIP(address) !== undefined) return undefined;
  const names = certificate.subjectAltName ?? "none";
  const error = new Error(`${address} is not among the certificate's altnames: ${names}`);
  return Object.assign(error, { code: "ERR_TLS_CERT_ALTNAME_INVALID" });
}

/** Returns the certificates in PEM text, without whatever stands between them. */
function blocksIn(text: string): string[] {
  const [, ...rests] = text.split(blockStart);
  return rests.flatMap((rest) => {
    const end = rest.indexOf(blockEnd);
    return end > 0 && end === rest.indexOf("-") ? [blockStart + rest.slice(0, end) + blockEnd] : [];
  });
}
