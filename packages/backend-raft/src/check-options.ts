/** Validates options at open, so that a mistake does not surface later during a failure. */

import { checkTls } from "./etcd/tls-credentials.ts";
import type { RaftStoreOptions } from "./raft-options.ts";
import { describeValue } from "./describe-value.ts";

const kindsOfReads: ReadonlySet<unknown> = new Set(["linearizable", "read-your-writes"]);

/** @throws TypeError that names the invalid option and its valid values. */
export function checkOptions(options: RaftStoreOptions): void {
  if (!isObject(options))
    throw new TypeError("the options must be an object, with endpoints and prefix or with nodeId");
  const { timeoutMs = 5_000, reads = "linearizable", auth, tls } = options;
  if (typeof timeoutMs !== "number" || !(timeoutMs > 0))
    throw new TypeError(`timeoutMs must be a positive number, not ${describeValue(timeoutMs)}`);
  if (!kindsOfReads.has(reads))
    throw new TypeError(
      `reads must be "linearizable" or "read-your-writes", not ${describeValue(reads)}`,
    );
  if (auth !== undefined && !isUser(auth))
    throw new TypeError("auth must be { username, password }, both strings");
  if (tls === undefined) return;
  if (!isObject(tls)) throw new TypeError("tls must be { ca, cert, key }, each in PEM");
  checkTls(tls);
}

/**
 * Validates endpoints and removes any trailing slash. The port is required, because etcd's tools
 * would default to 2379 and a URL to 80 or 443.
 *
 * @throws TypeError unless `endpoints` is a non-empty list of URLs with ports, and for `http`
 *   together with `tls`.
 */
export function checkEndpoints(endpoints: unknown, hasTls: boolean): readonly string[] {
  if (!Array.isArray(endpoints) || endpoints.length === 0)
    throw new TypeError(
      `endpoints must be a non-empty list of URLs, not ${describeValue(endpoints)}`,
    );
  return endpoints.map((endpoint) => {
    const url = String(endpoint);
    if (!/^https?:\/\/[^/?#@]+:\d+\/?$/.test(url) || !URL.canParse(url))
      throw new TypeError(
        `endpoints must look like https://host:2379, not ${describeValue(endpoint)}`,
      );
    if (hasTls && url.startsWith("http:"))
      throw new TypeError(`the endpoint ${url} is plain text: write https://, or remove \`tls\``);
    return url.replace(/\/$/, "");
  });
}

function isUser(auth: unknown): boolean {
  return isObject(auth) && [auth["username"], auth["password"]].every(isString);
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}

function isString(value: unknown): boolean {
  return typeof value === "string";
}
