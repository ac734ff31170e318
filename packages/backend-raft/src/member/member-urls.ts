/** Validates members' ids and URLs, and refuses plain HTTP on a network by default. */

import { isIP } from "node:net";
import { describeValue } from "../describe-value.ts";

const idPattern = /^[\w.-]{1,64}$/;
const urlPattern = /^https?:\/\/[^/?#@]+\/?$/;

/** The options that decide which URL schemes are allowed. */
export interface UrlPolicy {
  readonly hasTls: boolean;
  readonly insecure: boolean;
  /** Whether `https` on loopback needs no `tls`, because etcd makes the certificate. */
  readonly allowsSelfSigned?: boolean;
}

/** @throws TypeError for an invalid id. */
export function checkNodeId(nodeId: unknown): string {
  const id = typeof nodeId === "number" ? String(nodeId) : nodeId;
  if (typeof id === "string" && idPattern.test(id)) return id;
  throw new TypeError(
    `nodeId must consist of at most 64 letters, digits, "_", "." and "-", not ${describeValue(nodeId)}`,
  );
}

/**
 * @throws TypeError for an invalid URL, and for `http` on a non-loopback address without
 *   `insecure`.
 */
export function checkUrl(name: string, url: unknown, policy: UrlPolicy): string {
  const parsed = typeof url === "string" && urlPattern.test(url) ? URL.parse(url) : null;
  if (parsed === null || parsed.port === "")
    throw new TypeError(`${name} must look like https://host:2380, not ${describeValue(url)}`);
  const isSecure = parsed.protocol === "https:";
  const isSelfSigned = policy.allowsSelfSigned === true && isLoopback(parsed.hostname);
  if (isSecure && !policy.hasTls && !isSelfSigned)
    throw new TypeError(`${name} (${parsed.origin}) uses https, which requires the \`tls\` option`);
  if (!isSecure && policy.hasTls)
    throw new TypeError(`${name} (${parsed.origin}) must use https when \`tls\` is set`);
  if (!isSecure && !policy.insecure && !isLoopback(parsed.hostname)) {
    throw new TypeError(
      `${name} (${parsed.origin}) uses http on a non-loopback address, so anyone on the network could modify the store: use https with \`tls\`, or set \`insecure: true\``,
    );
  }
  return parsed.origin;
}

/** The default client URL: the peer URL with a port one lower, such as 2379 for 2380. */
export function defaultClientUrl(peerUrl: string): string {
  const url = new URL(peerUrl);
  url.port = String(Number(url.port) - 1);
  return url.origin;
}

/**
 * The URL to listen on. etcd cannot bind a host name, which may also resolve differently in a
 * container.
 */
export function bindable(url: string): string {
  const { protocol, hostname, port } = new URL(url);
  const isAddress = hostname === "localhost" || isIP(hostname.replace(/^\[|\]$/g, "")) !== 0;
  return isAddress ? url : `${protocol}//0.0.0.0:${port}`;
}

/** The host and port for a socket. */
export function endpointOf(url: string): { readonly host: string; readonly port: number } {
  const { hostname, port } = new URL(url);
  return { host: hostname.replaceAll(/[[\]]/g, ""), port: Number(port) };
}

export function isLoopback(hostname: string): boolean {
  return hostname === "localhost" || hostname === "[::1]" || /^127(\.\d+){3}$/.test(hostname);
}
