/** Sends requests to a running `engenho serve`. */

import type { IncomingMessage } from "node:http";
import { Readable } from "node:stream";
import type { KubeApi } from "@engenho/kube-face";
import { BackendError } from "@engenho/sdk";
import { clientTlsOptions, warnOfIgnoredProxy, withoutUndefined } from "@engenho/sdk/internal";
import { credentialsFor } from "./credentials.ts";

/**
 * A server that sends nothing for this long is treated as gone. Idle watches send bookmarks more
 * often.
 */
const idleTimeoutMs = 300_000;

const credentialsHint = "set KUBECONFIG as engenho serve printed it, or add";

export function isServerUrl(address: string): boolean {
  return /^https?:\/\//.test(address);
}

/**
 * Returns a function that sends requests to the server. The global `fetch` is not used because it
 * cannot be given a certificate.
 *
 * @throws BackendError `invalid_reference` for a malformed URL.
 */
export async function connectToServer(
  address: string,
  environment: NodeJS.ProcessEnv,
): Promise<KubeApi["fetch"]> {
  const url = URL.parse(address);
  if (url === null)
    throw new BackendError("invalid_reference", "invalid server URL: use http://127.0.0.1:8001");
  const { ca, token, identity } = await credentialsFor(url, environment);
  // Importing these loads all of Node's HTTP clients, which a command on a local store does not
  // need.
  const { request: send } =
    url.protocol === "https:" ? await import("node:https") : await import("node:http");
  const authorization = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const trust =
    url.protocol === "https:"
      ? clientTlsOptions(url.hostname, withoutUndefined({ ca, ...identity }))
      : {};
  warnOfIgnoredProxy(environment, url);
  // The URL of a program's face can end in a secret.
  const base = url.origin + url.pathname.replace(/\/$/, "");

  return async (path, { method = "GET", headers, body } = {}) => {
    const options = { ...trust, method, headers: { ...headers, ...authorization } };
    const message = await new Promise<IncomingMessage>((resolve, reject) => {
      const request = send(base + path, options, resolve);
      request.setTimeout(idleTimeoutMs, () => request.destroy(new Error("timed out")));
      request.on("error", (error) => reject(connectionError(url, error)));
      request.end(body);
    });
    if (message.statusCode === 401) {
      message.resume();
      const problem = token === undefined ? "requires a token" : "rejected the token";
      const reason = `${url.origin} ${problem}: ${credentialsHint} ?token-file=FILE to the URL`;
      throw new BackendError("permission_denied", reason);
    }
    const stream = Readable.toWeb(message) as unknown as ConstructorParameters<typeof Response>[0];
    const warning = message.headers.warning;
    return new Response(stream, {
      status: message.statusCode ?? 500,
      headers: warning === undefined ? {} : { warning },
    });
  };
}

function connectionError({ origin, protocol }: URL, cause: NodeJS.ErrnoException): BackendError {
  return new BackendError("unavailable", `${origin} ${describe(protocol, cause)}`, { cause });
}

function describe(protocol: string, { code = "", message }: NodeJS.ErrnoException): string {
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID")
    return "has a certificate for another host name: use that name in the URL";
  if (code === "CERT_HAS_EXPIRED") return "has an expired certificate: renew it";
  if (code.endsWith("ALERT_CERTIFICATE_REQUIRED"))
    return "requires a client certificate: add cert=FILE&key=FILE to the URL's parameters";
  // Node's server hangs up on a certificate that it does not accept. Others send an alert.
  if (protocol === "https:" && /^(?:ECONNRESET|EPIPE)$|_ALERT_/.test(code))
    return "closed the connection: if it is an etcd face, cert=FILE&key=FILE must name a valid certificate from its client CA";
  if (/CERT|SIGNATURE/.test(code))
    return `has a certificate that is not trusted: ${credentialsHint} ?ca=FILE to the URL`;
  if (code === "EPROTO" || code === "ERR_SSL_WRONG_VERSION_NUMBER")
    return "does not use TLS: use http://";
  if (code === "ECONNRESET" && protocol === "http:")
    return "closed the connection: if the server uses TLS, use https://";
  return `does not answer (${code || message}): is engenho serve running?`;
}
