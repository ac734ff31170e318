/** Chooses the URL that the face tells to clients and standbys. */

import { X509Certificate } from "node:crypto";
import { networkInterfaces } from "node:os";
import { isWildcardHost } from "@engenho/sdk/internal";
import type { EtcdFaceTls } from "../etcd-face-options.ts";

export function faceUrl(host: string, port: number, tls: EtcdFaceTls | undefined): string {
  const isWildcard = tls !== undefined && isWildcardHost(host);
  const name = (isWildcard ? certifiedName(tls.cert, host) : undefined) ?? host;
  const scheme = tls === undefined ? "http" : "https";
  return `${scheme}://${name.includes(":") ? `[${name}]` : name}:${port}`;
}

/**
 * No certificate is valid for a wildcard. An address of this machine is the best choice, because
 * several hosts may share one certificate. Loopback is the last, because only this host can use it.
 */
function certifiedName(pem: string, wildcard: string): string | undefined {
  const certificate = new X509Certificate(pem);
  const own = Object.values(networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .filter(({ family }) => family === "IPv4" || wildcard.includes(":"))
    .map(({ address }) => address)
    .filter((address) => certificate.checkIP(address) !== undefined);
  const listed = (certificate.subjectAltName ?? "")
    .split(", ")
    .flatMap((entry) => /^(?:DNS|IP Address):([\w.-]+)$/.exec(entry)?.[1] ?? []);
  const names = [...own, ...listed];
  return names.find((name) => !/^(localhost$|127\.|::1$)/.test(name)) ?? names[0];
}
