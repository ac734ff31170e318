/** Where and how a Kubernetes face listens. Flags and cluster files use the same setting names. */

import { hostname } from "node:os";
import type { KubeFaceOptions } from "@engenho/kube-face";
import { parameter } from "@engenho/sdk";
import { canReadOwners } from "@engenho/sdk/internal";
import { type Terminal, UsageError } from "../command.ts";
import { readKeyPair, readToken } from "./credentials.ts";
import { keptCredentials, newCredentials } from "./generated-credentials.ts";

/** The settings that have a value. */
export const listenerKeys = [
  "port",
  "host",
  "tls-cert",
  "tls-key",
  "token-file",
  "kubeconfig",
  "event-ttl",
] as const;

/** The settings that are on or off. */
export const listenerSwitches = [
  "secure",
  "allow-local-users",
  "require-namespaces",
  "skip-unsupported-rules",
  "log-requests",
] as const;

export type Listener = Partial<
  Record<(typeof listenerKeys)[number], string | undefined> &
    Record<(typeof listenerSwitches)[number], boolean | undefined>
>;

type Tls = NonNullable<KubeFaceOptions["tls"]>;

/** The default port of `kubectl proxy`. */
export const defaultPort: number = 8001;

export const loopbackHosts: readonly string[] = ["127.0.0.1", "::1", "localhost"];

export function isPort(text: string): boolean {
  return /^\d+$/.test(text) && Number(text) <= 65_535;
}

/** What precedes a setting's name in a message: it is a flag, or a key of a cluster file. */
export type Dashes = "--" | "";

/**
 * Reads and checks the files that the settings name. `secure` generates the certificate and token
 * if no files are named. So does the default, where the owner of a connection cannot be read.
 */
export async function faceOptionsOf(
  listener: Listener,
  dashes: Dashes,
  terminal: Terminal,
): Promise<KubeFaceOptions> {
  const { port = `${defaultPort}`, host, secure = false } = listener;
  const { "tls-cert": certFile, "tls-key": keyFile, "token-file": tokenFile } = listener;
  if (!isPort(port)) throw new UsageError("--port must be a number from 0 to 65535");
  if ((certFile === undefined) !== (keyFile === undefined))
    throw new UsageError(`${dashes}tls-cert and ${dashes}tls-key must be given together`);
  const allowLocalUsers = listener["allow-local-users"] === true;
  if (allowLocalUsers && (secure || tokenFile !== undefined))
    throw new UsageError(
      `${dashes}allow-local-users admits clients without the token: remove it or ${dashes}${secure ? "secure" : "token-file"}`,
    );
  const eventTtlMs = eventTtlOf(listener["event-ttl"]);

  let tls = certFile && keyFile ? await readTls(certFile, keyFile) : undefined;
  let token = tokenFile === undefined ? undefined : await readToken(tokenFile);
  if (secure) {
    const generated = newCredentials(certificateHosts(host));
    tls ??= generated.tls;
    token ??= generated.token;
  }
  if (token !== undefined && tls === undefined)
    throw new UsageError(
      `${dashes}token-file requires TLS: add ${dashes}secure, or ${dashes}tls-cert and ${dashes}tls-key`,
    );
  if (host !== undefined && !loopbackHosts.includes(host) && token === undefined) {
    const fix = `add ${dashes}secure, or ${dashes}tls-cert, ${dashes}tls-key and ${dashes}token-file`;
    throw new UsageError(
      `${dashes}host ${host} is not a loopback address, so it requires TLS and a token: ${fix}`,
    );
  }
  const checksOwners = token === undefined && !allowLocalUsers;
  if (checksOwners && !(await canReadOwners(host ?? "127.0.0.1", Number(port)))) {
    const kept = await keptCredentials(loopbackHosts, Number(port), terminal);
    tls ??= kept.tls;
    token = kept.token;
  }
  return {
    port: Number(port),
    ...(allowLocalUsers && { allowLocalUsers }),
    ...(host !== undefined && { host }),
    ...(tls !== undefined && { tls }),
    ...(token !== undefined && { token }),
    ...(listener["require-namespaces"] === true && { requireNamespaces: true }),
    ...(listener["skip-unsupported-rules"] === true && { skipUnsupportedRules: true }),
    ...(listener["log-requests"] === true && { logRequests: true }),
    ...(eventTtlMs !== undefined && { eventTtlMs }),
  };
}

/**
 * Accepts Go's notation, such as `1h30m`, because people copy the value from kube-apiserver's flag.
 */
function eventTtlOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const terms = text.match(/[\d.]+[a-z]+/g) ?? [];
  let total = 0;
  for (const term of terms) {
    const [, amount = "", unit = ""] = /^([\d.]+)(.+)$/.exec(term) ?? [];
    total += Number(amount) * (parameter.duration.parse(`1${unit}`) ?? Number.NaN);
  }
  if (terms.join("") === text && total > 0) return total;
  throw new UsageError(
    "event-ttl must be a duration above 0 with its unit, such as 90s, 30m or 1h",
  );
}

/** Clients on other machines reach a server that listens on all addresses by the machine's name. */
function certificateHosts(host: string | undefined): readonly string[] {
  if (host === undefined || loopbackHosts.includes(host)) return loopbackHosts;
  return [...new Set([host, hostname(), ...loopbackHosts])];
}

export function readTls(certFile: string, keyFile: string): Promise<Tls> {
  return readKeyPair("tls-", certFile, keyFile);
}
